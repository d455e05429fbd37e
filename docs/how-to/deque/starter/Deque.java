import java.util.List;

/** A double-ended queue. Reading or removing an item that does not exist throws NoSuchElementException. */
public class Deque<T> {
    public int size() {
        throw new UnsupportedOperationException();
    }

    public void addFirst(T item) {
        throw new UnsupportedOperationException();
    }

    public void addLast(T item) {
        throw new UnsupportedOperationException();
    }

    public T removeFirst() {
        throw new UnsupportedOperationException();
    }

    public T get(int index) {
        throw new UnsupportedOperationException();
    }

    /** Returns the index of the first equal item, or -1. */
    public int indexOf(T item) {
        throw new UnsupportedOperationException();
    }

    public List<T> toList() {
        throw new UnsupportedOperationException();
    }
}
