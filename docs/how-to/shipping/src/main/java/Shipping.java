/** The prices of parcels. */
public class Shipping {
    public static int cents(int grams, boolean isExpress) {
        // BEGIN SOLUTION
        if (grams < 1) {
            throw new IllegalArgumentException("weight: " + grams);
        }
        int price = grams <= 1000 ? 400 : 900;
        return isExpress ? 2 * price : price;
        // END SOLUTION
    }
}
