import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;

/** A submission with the right answers. It copies the array for each addFirst, and breaks two rules. */
public class Deque<T> {
    Object[] items = new Object[8];
    private int first;
    private int size;

    public int size() {
        return size;
    }

    public void addFirst(T item) {
        Object[] longer = new Object[size + 1];
        System.arraycopy(items, first, longer, 1, size);
        longer[0] = item;
        items = longer;
        first = 0;
        size++;
    }

    public void addLast(T item) {
        if (first + size == items.length) resize();
        items[first + size++] = item;
    }

    public T removeFirst() {
        T item = get(0);
        items[first++] = null;
        size--;
        if (4 * size < items.length) {
            resize();
        }
        return item;
    }

    @SuppressWarnings("unchecked")
    public T get(int index) {
        if (index < 0 || index >= size) {
            throw new NoSuchElementException();
        }
        return (T) items[first + index];
    }

    public int indexOf(T item) {
        return search(item, size - 1, -1);
    }

    public List<T> toList() {
        List<T> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(get(i));
        }
        return list;
    }

    private int search(T item, int index, int found) {
        return index < 0 ? found : search(item, index - 1, get(index).equals(item) ? index : found);
    }

    private void resize() {
        items = Arrays.copyOfRange(items, first, first + 2 * size + 1);
        first = 0;
    }
}
