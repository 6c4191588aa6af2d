package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.StackOperators.Operator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reply of a provider without keys is lost. One operator decides in Chinese, and another approves in English. */
@EndToEndTest
@Tag("slow")
class DeskDifferenceIT {

    private static final String KEY = "ticket-20377";

    @Test
    void two_people_book_a_refund_from_the_reads_before_and_after_its_send() {
        DeskBrowser.assumeInstalled();
        FakeProvider ecpay = SharedStack.OTHERS.get("ecpay");
        String payment = ecpay.paymentId(20_377);
        try (DeskScene scene = new DeskScene("taipei-shop");
                DeskBrowser chinese = DeskBrowser.inLanguage(scene.stack.applicationUrl(), "zh-TW");
                DeskBrowser english = DeskBrowser.at(scene.stack.applicationUrl())) {
            ecpay.capture(payment, 400_000, "TWD");
            ecpay.injectFaults(payment, FakeProvider.Fault.REPLY_IS_LOST);
            scene.shop.register(
                    "order-20377",
                    new Payment.ProviderRef("ecpay", ecpay.settings().get("account"), payment),
                    new Money(400_000, "TWD"));
            scene.shop.refunds().request(new NewRefund(KEY, "order-20377", new Money(150_000, "TWD")));
            Operator first = scene.stack.operators().first();
            chinese.open("/desk/login")
                    .type("帳號", first.name())
                    .type("密碼", first.secret())
                    .press("登入");
            english.logIn(scene.stack.operators().second());
            scene.shop.awaitState(KEY, "manual_review");

            assertThat(english.open(scene.page("refund", KEY))
                            .pictureAs("difference-en")
                            .text())
                    .contains(
                            "Total before NT$0",
                            "We sent NT$1,500",
                            "Newest total NT$1,500",
                            "Difference +NT$1,500",
                            "never sent again");
            assertThat(chinese.open(scene.page("refund", KEY))
                            .pictureAs("difference-zh")
                            .assertAccessible()
                            .text())
                    .contains("送出前的已退款總額 NT$0", "差額 +NT$1,500", "絕不會重送");

            chinese.choose("已經退款：入帳");
            assertThat(chinese.page.locator("#providerRefundId").inputValue()).startsWith("local:");
            assertThat(chinese.text()).contains("沒有提供退款編號").doesNotContain("之後可能會送出");
            assertThat(chinese.type("佐證", "後台顯示由 API 退款")
                            .type("原因", "時間與金額相符")
                            .press("儲存並送交覆核")
                            .text())
                    .contains("經另一人覆核後才會生效");

            assertThat(english.open(scene.page("refund", KEY)).text())
                    .contains("後台顯示由 API 退款", "Difference +NT$1,500")
                    .doesNotContain("does not agree");
            assertThat(english.press("Approve: book NT$1,500").text())
                    .contains("approved and applied", "NT$1,500 was refunded");
            assertThat(ecpay.paidOrPendingAmounts(payment)).containsExactly(150_000L);
            assertThat(scene.shop.booked(KEY)).isEqualTo("150000, reserved 0");

            assertListsAreInChinese(chinese);
        }
    }

    private static void assertListsAreInChinese(DeskBrowser chinese) {
        for (String page : List.of("", "/find", "/providers", "/audit")) {
            assertThat(chinese.open("/desk" + page).page.content())
                    .contains("lang=\"zh-Hant-TW\"", "待我處理")
                    .doesNotContain("??", "系統發生錯誤");
        }
    }
}
