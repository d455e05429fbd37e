package gateway.stress;

import java.util.ArrayList;
import java.util.List;

/** Changed copies of the immutable lists that models are made of. */
final class Lists {
    private Lists() {}

    static <T> List<T> with(List<T> list, T last) {
        List<T> copy = new ArrayList<>(list);
        copy.add(last);
        return List.copyOf(copy);
    }

    static <T> List<T> without(List<T> list, T element) {
        if (!list.contains(element)) {
            return list;
        }
        List<T> copy = new ArrayList<>(list);
        copy.remove(element);
        return List.copyOf(copy);
    }
}
