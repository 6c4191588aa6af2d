package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** An exclusive lock on a folder. The operating system releases it when the process dies. */
final class FolderLock implements AutoCloseable {
    /** Must stay referenced, or the garbage collector may release the lock. */
    private final FileLock lock;

    private final Path folder;

    private FolderLock(FileLock lock, Path folder) {
        this.lock = lock;
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    /** @throws FolderInUseException if another process or thread has locked the folder */
    static FolderLock acquire(Path folder) {
        Path file = Folders.create(folder).resolve("in-use.lock");
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = tryLock(channel);
            if (lock == null) {
                channel.close();
                throw new FolderInUseException(folder);
            }
            return new FolderLock(lock, folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock " + file, e);
        }
    }

    static FolderLock acquireWhenFree(Path folder) {
        while (true) {
            try {
                return acquire(folder);
            } catch (FolderInUseException notYet) {
                Processes.sleepBetweenPolls();
            }
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldInThisJvm) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            lock.acquiredBy().close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot free a folder's lock", e);
        }
    }

    /** Another process or thread has locked the folder. {@link ServerSource} then gives up, instead of trying another kind of server. */
    static final class FolderInUseException extends ServiceMissingException {
        private static final long serialVersionUID = 1L;

        FolderInUseException(Path folder) {
            super("another run uses " + folder + " now: stop it first (./refunds down)");
        }
    }
}
