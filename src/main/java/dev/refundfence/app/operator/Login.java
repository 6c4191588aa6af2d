package dev.refundfence.app.operator;

import dev.refundfence.app.settings.RefundsProperties.Operator;
import java.util.List;

/**
 * Who has sent a request to the desk or the operator API.
 *
 * @param name the person, which is the same for all their accounts
 * @param roles those of the account that was used, as they are now
 */
public record Login(String name, List<String> roles) {

    public static Login of(Operator account) {
        return new Login(account.recordedName(), account.roles());
    }
}
