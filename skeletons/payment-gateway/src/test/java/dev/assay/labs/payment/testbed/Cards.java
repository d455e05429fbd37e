package dev.assay.labs.payment.testbed;

import dev.assay.kit.port.Money;
import dev.assay.kit.port.PspCreate;
import dev.assay.kit.port.PspStatus;
import dev.assay.kit.port.TransferStatus;
import dev.assay.simulator.Mix;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Bank;
import java.util.HashMap;
import java.util.Map;

/** A simulated bank. The card token or account name determines each outcome. */
public final class Cards implements Bank {
    /** Captured at once. */
    public static final String GOOD = "tok_good";
    /** Declined at once, with the code {@link #CODE}. */
    public static final String DECLINED = "tok_declined";
    /** Canceled at once. */
    public static final String CANCELED = "tok_canceled";
    /** Captured after 1.5 s. */
    public static final String SLOW = "tok_slow";
    /** Declined after 1.5 s. */
    public static final String SLOW_DECLINED = "tok_slow_declined";
    /** Captured after 1.5 s, ten times as much. */
    public static final String TOO_MUCH = "tok_too_much";
    /** Captured at once, a minor unit less. */
    public static final String TOO_LITTLE = "tok_too_little";
    /** Captured after 1.5 s, in another currency. */
    public static final String WRONG_CURRENCY = "tok_wrong_currency";
    /** Stays PROCESSING forever. */
    public static final String STUCK = "tok_stuck";
    /** The provider's page; the buyer pays there after 4 s. */
    public static final String PAGE = "";

    /** Captured after 60 hours, when the key has long expired. */
    public static final String DAYS = "tok_days";

    /** The buyer confirms the payment on the provider's page after 60 hours. */
    public static final String PAGE_FOR_DAYS = "tok_page_for_days";

    /** A transfer to this account is paid after 60 hours. */
    public static final String DAYS_ACCOUNT = "days-account";

    /** A transfer to this account is rejected after 60 hours. */
    public static final String DAYS_NO_ACCOUNT = "days-no-account";

    /** Why cards are declined. */
    public static final String CODE = "insufficient_funds";

    /** An account that the bank does not know: transfers are rejected at once. */
    public static final String NO_ACCOUNT = "no-account";
    /** A transfer to this account is paid after 7 s. */
    public static final String SLOW_ACCOUNT = "slow-account";
    /** A transfer to this account is rejected after 7 s. */
    public static final String SLOW_NO_ACCOUNT = "slow-no-account";

    private static final long LATER_MILLIS = 1_500;
    private static final long BUYER_MILLIS = 4_000;
    private static final long BANK_MILLIS = 7_000;
    private static final long DAYS_MILLIS = 60 * 3_600_000;

    private final long seed;
    private final long leastThinkMillis;
    private final long mostThinkMillis;
    private final Map<String, String> accounts = new HashMap<>();
    private int thoughts;

    /** A provider that thinks for 20 to 200 ms. */
    public Cards(Schedule schedule) {
        this(schedule, 20, 200);
    }

    /** A provider that thinks for so long. */
    public Cards(Schedule schedule, long leastThinkMillis, long mostThinkMillis) {
        this.seed = schedule.part("cards").seed();
        this.leastThinkMillis = leastThinkMillis;
        this.mostThinkMillis = mostThinkMillis;
    }

    @Override
    public Course course(PspCreate request) {
        Money amount = request.amount();
        return switch (request.cardToken()) {
            case DECLINED -> Course.declined(CODE);
            case CANCELED -> new Course(PspStatus.CANCELED, 0, PspStatus.CANCELED, "", null, false);
            case SLOW -> Course.processing(LATER_MILLIS, PspStatus.CAPTURED);
            case SLOW_DECLINED -> Course.processing(LATER_MILLIS, PspStatus.DECLINED);
            case TOO_MUCH -> Course.processing(LATER_MILLIS, PspStatus.CAPTURED)
                    .moving(new Money(amount.minor() * 10, amount.currency()));
            case TOO_LITTLE -> Course.captured().moving(new Money(amount.minor() - 1, amount.currency()));
            case WRONG_CURRENCY -> Course.processing(LATER_MILLIS, PspStatus.CAPTURED)
                    .moving(new Money(amount.minor(), amount.currency().equals("USD") ? "EUR" : "USD"));
            case STUCK -> Course.processing(0, PspStatus.PROCESSING);
            case PAGE -> Course.requiresAction(BUYER_MILLIS, PspStatus.CAPTURED);
            case DAYS -> Course.processing(DAYS_MILLIS, PspStatus.CAPTURED);
            case PAGE_FOR_DAYS -> Course.requiresAction(DAYS_MILLIS, PspStatus.CAPTURED);
            default -> Course.captured();
        };
    }

    @Override
    public TransferCourse course(String reference, String bankAccount, Money amount) {
        accounts.put(reference, bankAccount);
        return switch (bankAccount) {
            case DAYS_ACCOUNT -> new TransferCourse(TransferStatus.PROCESSING, DAYS_MILLIS, TransferStatus.PAID);
            case DAYS_NO_ACCOUNT -> new TransferCourse(TransferStatus.PROCESSING, DAYS_MILLIS, TransferStatus.REJECTED);
            case NO_ACCOUNT -> new TransferCourse(TransferStatus.REJECTED, 0, TransferStatus.REJECTED);
            case SLOW_ACCOUNT -> new TransferCourse(TransferStatus.PROCESSING, BANK_MILLIS, TransferStatus.PAID);
            case SLOW_NO_ACCOUNT -> new TransferCourse(TransferStatus.PROCESSING, BANK_MILLIS, TransferStatus.REJECTED);
            default -> new TransferCourse(TransferStatus.PAID, 0, TransferStatus.PAID);
        };
    }

    @Override
    public long thinkMillis(String operation, String reference) {
        return leastThinkMillis + Mix.bounded(Mix.of(seed, "think", thoughts++), mostThinkMillis - leastThinkMillis
                + 1);
    }

    /** The account of the latest transfer with this reference; null if there is none. */
    String account(String reference) {
        return accounts.get(reference);
    }
}
