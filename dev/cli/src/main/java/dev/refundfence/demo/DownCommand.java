package dev.refundfence.demo;

import dev.refundfence.app.cli.ExitStatus;
import dev.refundfence.app.cli.LocalStack;
import dev.refundfence.services.Progress;
import dev.refundfence.services.StackState;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Stops what {@link UpCommand} started, and nothing else. */
@Command(name = "down", mixinStandardHelpOptions = true, description = "Stops the local stack. Its data is kept.")
final class DownCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        Progress progress = Progress.printingTo(System.out);
        Optional<StackState> running = StackState.findRunning(LocalStack.folder());
        if (running.isEmpty()) {
            progress.say("no stack is running (looked in " + LocalStack.folder() + ")");
            return ExitStatus.SUCCESS;
        }
        progress.say("stopping the stack (process " + running.get().pid() + ")");
        if (running.get().stop(LocalStack.folder())) {
            progress.say("stopped");
            return ExitStatus.SUCCESS;
        }
        progress.say("the stack is still running after 2 minutes; see "
                + LocalStack.folder().resolve("stack.log"));
        return ExitStatus.FAILURE;
    }
}
