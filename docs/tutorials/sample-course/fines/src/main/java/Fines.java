/** A library's fines for overdue books. */
public class Fines {
    /** Returns the fine in cents: 25 for each day overdue, up to 500. An early return costs nothing. */
    public static int cents(int daysOverdue) {
        return 25 * Math.min(20, Math.max(0, daysOverdue));
    }
}
