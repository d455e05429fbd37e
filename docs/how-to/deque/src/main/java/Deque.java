import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;

/** A double-ended queue. */
public class Deque<T> {
    private static final int MIN_CAPACITY = 8;

    private Object[] items = new Object[MIN_CAPACITY];
    private int first;
    private int size;

    public int size() {
        return size;
    }

    public void addFirst(T item) {
        fit(size + 1);
        first = slot(items.length - 1);
        items[first] = item;
        size++;
    }

    public void addLast(T item) {
        fit(size + 1);
        items[slot(size)] = item;
        size++;
    }

    public T removeFirst() {
        T item = get(0);
        items[first] = null;
        first = slot(1);
        size--;
        fit(size);
        return item;
    }

    @SuppressWarnings("unchecked")
    public T get(int index) {
        if (index < 0 || index >= size) {
            throw new NoSuchElementException("no item at " + index);
        }
        return (T) items[slot(index)];
    }

    public int indexOf(T item) {
        return search(item, 0);
    }

    public List<T> toList() {
        List<T> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(get(i));
        }
        return list;
    }

    private int search(T item, int from) {
        if (from == size) {
            return -1;
        }
        return get(from).equals(item) ? from : search(item, from + 1);
    }

    private int slot(int index) {
        return (first + index) % items.length;
    }

    private void fit(int count) {
        if (count > items.length || 4 * Math.max(count, MIN_CAPACITY) < items.length) {
            Object[] resized = new Object[2 * Math.max(count, MIN_CAPACITY)];
            for (int i = 0; i < size; i++) {
                resized[i] = items[slot(i)];
            }
            items = resized;
            first = 0;
        }
    }
}
