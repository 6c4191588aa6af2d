package dev.refundfence.app.cli;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.cli.call.Reply;
import dev.refundfence.app.text.Cells;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Signs a cancel with the caller's secret. The desk cannot cancel in a caller's name, and curl cannot sign. */
@Command(
        name = "cancel",
        mixinStandardHelpOptions = true,
        description = "Cancels a refund that was never sent to its provider.")
final class Cancel extends PrintingCommand {

    @Parameters(paramLabel = "KEY", description = "The refund's operation key.")
    private String key;

    @Override
    public Integer call() {
        Reply reply = ClientLogin.find(System.getenv(), LocalStack.folder())
                .connection()
                .sendExpectingSuccess(new Call("POST", "/v1/refunds/" + Call.part(key) + "/cancel", ""));
        return print(reply.body(), () -> Cells.fields(out(), reply.json()));
    }
}
