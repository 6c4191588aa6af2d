package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An exclusive lock on a folder. The operating system releases it when the process dies. */
final class FolderLock implements AutoCloseable {
    /** Checked before a lock file is opened, because closing any channel to a file releases this process's lock on that file. */
    private static final Set<Path> LOCKED_IN_THIS_JVM = ConcurrentHashMap.newKeySet();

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
    static FolderLock acquire(Path path) {
        Path folder = Folders.create(path);
        Path file = folder.resolve("in-use.lock");
        if (!LOCKED_IN_THIS_JVM.add(folder)) {
            throw new FolderInUseException(folder);
        }
        FileLock lock = null;
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            lock = channel.tryLock();
            if (lock == null) {
                channel.close();
                throw new FolderInUseException(folder);
            }
            return new FolderLock(lock, folder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot lock " + file, e);
        } finally {
            if (lock == null) {
                LOCKED_IN_THIS_JVM.remove(folder);
            }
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

    @Override
    public void close() {
        if (!lock.isValid()) {
            return;
        }
        try {
            lock.acquiredBy().close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release a folder's lock", e);
        } finally {
            LOCKED_IN_THIS_JVM.remove(folder);
        }
    }

    /** Another process or thread has locked the folder. {@link ServerSource} then gives up, instead of trying another kind of server. */
    static final class FolderInUseException extends ServiceMissingException {
        private static final long serialVersionUID = 1L;

        FolderInUseException(Path folder) {
            super("another process is using " + folder + "; stop it first (./refunds down)");
        }
    }
}
