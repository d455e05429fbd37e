public class Shipping {
    public static int cents(int grams, boolean isExpress) {
        if (grams <= 0) {
            throw new IllegalArgumentException("too light");
        }
        int price = 400;
        if (grams > 1000) {
            price = 900;
        }
        return isExpress ? price * 2 : price;
    }
}
