import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stock of a shop. This is the solution of the assignment that docs/figures/console grades. */
public class Inventory {
    /** A product, its price, and the number of pieces in stock. */
    public record Item(String name, int priceCents, int count) {}

    private final Map<String, Item> items = new java.util.HashMap<>();

    /** Adds pieces of a product, and sets its price. */
    public void add(String name, int priceCents, int count) {
        if (count <= 0) {
            throw new IllegalArgumentException("count must be positive: " + count);
        }
        items.put(name, new Item(name, priceCents, count(name) + count));
    }

    /** Removes pieces of a product. A product without pieces is forgotten. */
    public void remove(String name, int count) {
        int left = count(name) - count;
        if (left < 0) {
            throw new IllegalStateException("not enough " + name);
        }
        items.computeIfPresent(name, (key, item) -> left == 0 ? null : new Item(key, item.priceCents(), left));
    }

    /** The number of pieces of a product. */
    public int count(String name) {
        return items.containsKey(name) ? items.get(name).count() : 0;
    }

    /** The value of all pieces. */
    public long valueCents() {
        long sum = 0;
        for (Item item : items.values()) {
            sum += (long) item.priceCents() * item.count();
        }
        return sum;
    }

    /** The product with the lowest price. */
    public Optional<Item> cheapest() {
        return items.values().stream().min(Comparator.comparingInt(Item::priceCents));
    }

    /** The names of the products with fewer pieces than the limit, in alphabetical order. */
    public List<String> scarce(int limit) {
        return items.values().stream()
                .filter(item -> item.count() < limit)
                .map(Item::name)
                .sorted()
                .toList();
    }
}
