import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests of the assignment that docs/figures/console grades. */
class InventoryTest {
    private Inventory shop;

    @BeforeEach
    void fillShop() {
        shop = new Inventory();
        shop.add("tea", 300, 5);
        shop.add("rice", 150, 2);
        shop.add("oil", 700, 1);
    }

    @Test
    void unknownProductHasNoPieces() {
        assertThat(shop.count("salt")).isZero();
    }

    @Test
    void addedPiecesAccumulate() {
        shop.add("tea", 300, 4);
        assertThat(shop.count("tea")).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1})
    void countMustBePositive(int count) {
        assertThatThrownBy(() -> shop.add("tea", 300, count)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void removingLowersTheCount() {
        shop.remove("tea", 2);
        assertThat(shop.count("tea")).isEqualTo(3);
    }

    @Test
    void removingTooManyIsRefused() {
        assertThatThrownBy(() -> shop.remove("rice", 3))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("rice");
    }

    @Test
    void soldOutProductIsForgotten() {
        shop.remove("oil", 1);
        assertThat(shop.scarce(10)).doesNotContain("oil").hasSize(2);
    }

    @Test
    void valueIsTheSumOfAllPieces() {
        assertThat(shop.valueCents()).isEqualTo(2500);
    }

    @Test
    void valueDoesNotOverflow() {
        shop.add("gold", 2_000_000, 2_000);
        assertThat(shop.valueCents()).isGreaterThan(Integer.MAX_VALUE);
    }

    @Test
    void cheapestHasTheLowestPrice() {
        assertThat(shop.cheapest()).contains(new Inventory.Item("rice", 150, 2));
    }

    @Test
    void emptyShopHasNoCheapest() {
        assertThat(new Inventory().cheapest()).isEmpty();
    }

    @Test
    void scarceProductsAreSorted() {
        assertThat(shop.scarce(6)).containsExactly("oil", "rice", "tea");
    }

    @Test
    void productAtTheLimitIsNotScarce() {
        assertThat(shop.scarce(2)).containsExactly("oil");
    }
}
