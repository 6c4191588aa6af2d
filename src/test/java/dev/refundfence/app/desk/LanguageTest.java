package dev.refundfence.app.desk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which language a user gets, and that the pages are whole in it. */
@Tag("service")
@Tag("slow")
class LanguageTest {

    private static final String CHOOSE = "/desk/login/language";

    private final DeskFixture desk = DeskFixture.shared();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zh-TW,zh;q=0.9,en;q=0.8|zh-Hant-TW",
                "zh-Hant|zh-Hant-TW",
                "zh-HK|zh-Hant-TW",
                "ja,zh-tw;q=0.5|zh-Hant-TW",
                "zh-TW;q=0.5,en-GB|en",
                "zh-CN,zh;q=0.9|en",
                "zh-Hans-HK|en",
                "de|en",
                ";;q=x|en",
                "-|en",
                "zh-TW;q=0|en"
            })
    void browser_preference_selects_language(String accepted, String shown) {
        assertThat(new DeskClient(desk)
                        .speaking(accepted)
                        .open("/desk/login")
                        .select("html")
                        .eachAttr("lang"))
                .containsExactly(shown);
    }

    @Test
    void operator_language_choice_overrides_browser() {
        DeskClient browser = new DeskClient(desk);
        String refund = desk.page("refund", desk.failed());

        DeskClient.Page login = browser.open(refund).send(CHOOSE, "language", "zh-Hant-TW");
        assertThat(login.text()).contains("帳號", "密碼", "English");

        DeskClient.Page page = login.send("/desk/login", "name", "ann", "password", DeskFixture.SECRET, "next", refund);
        assertThat(page.text()).contains("可以這樣告訴顧客").containsPattern("\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d");
        assertThat(page.send(CHOOSE, "language", "en", "back", refund).text())
                .contains("What you can tell the customer");
        assertThat(page.send(CHOOSE, "language", "en", "back", "//evil.example").text())
                .contains("Inbox");
    }

    @Test
    void errors_on_a_chinese_page_are_in_chinese() {
        DeskClient ann = new DeskClient(desk).speaking("zh-TW").logIn("ann");
        DeskClient.Page form = ann.open(desk.page("refund", desk.failed()));

        assertThat(form.decide("/desk/decide", "").text()).contains("未能儲存。請選擇處理方式。");
        DeskClient.Page rejected =
                form.send("/desk/decide", "resolution", "paid_another_way", "evidence", "", "reason", "checked");
        assertThat(rejected.text()).contains("未能儲存。請填寫佐證。");
        assertThat(rejected.select(".notice [lang=en]")).isEmpty();
        assertThat(form.decide("/desk/decide", "paid_another_way").text()).contains("您的決定已儲存");
        assertThat(ann.open("/desk/nowhere").text()).contains("找不到", "找不到這個頁面");
    }

    @Test
    void access_denied_page_is_shown_in_users_language() {
        DeskClient vera = new DeskClient(desk).speaking("zh-TW").logIn("vera");

        assertThat(vera.open("/desk/zone").send("/desk/decide").text()).contains("您的角色沒有這項權限");
    }
}
