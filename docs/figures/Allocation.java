import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;

/**
 * Prints the CPU time of a workload that allocates much: trees, garbage or map. Compile it, and compare
 * java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx512m Allocation trees
 * with and without the standard runtime's -Xms384m -Xmn128m.
 */
public class Allocation {
    record Tree(Tree left, Tree right) {}

    static Object sink;

    static Tree tree(int depth) {
        return depth == 0 ? new Tree(null, null) : new Tree(tree(depth - 1), tree(depth - 1));
    }

    static Map<Integer, String> map() {
        Map<Integer, String> map = new HashMap<>();
        for (int i = 0; i < 1_000_000; i++) {
            map.put(i, "v" + i);
        }
        return map;
    }

    static void repeat(int times, Runnable work) {
        for (int i = 0; i < times; i++) {
            work.run();
        }
    }

    public static void main(String[] arguments) {
        switch (arguments[0]) {
            case "trees" -> repeat(80, () -> sink = tree(19));
            case "garbage" -> repeat(200_000_000, () -> sink = new int[8]);
            case "map" -> repeat(6, () -> sink = map());
            default -> throw new IllegalArgumentException("name trees, garbage or map");
        }
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        System.out.println(system.getProcessCpuTime() / 1_000_000 + " ms");
    }
}
