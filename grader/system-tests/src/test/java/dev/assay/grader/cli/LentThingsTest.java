package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever student code is given refuses use when its time is over. Which interfaces of the contracts are given, and not
 * written by students, follows from the contracts: what a solution's methods take is given, what they return is made; of
 * what is given it is the other way round. So a new interface is looked at from its first day.
 */
@DisplayName("What student code is given")
@Tag("slow")
class LentThingsTest {
    private static final JavaClasses LABS = HouseTest.LABS;

    /** Who knows whether it is time: a lease, or the world, which refuses calls outside of a running request. */
    private static final Set<String> ASKED = Set.of(
            "dev.assay.simulator.Lease.require",
            "dev.assay.simulator.service.World.call",
            "dev.assay.simulator.service.World.current",
            "dev.assay.simulator.service.World.sleep");

    private static final String FUNCTION = "a function of its arguments";
    private static final String PART = "a part of what is tested, made for one object of a student's";
    private static final String STAND_IN = "replaces an unwritten class of the student's, and has no access to a port";
    private static final String REAL = "used only by assay run, where it ends with its process and nothing is graded";

    /** Classes whose objects can be kept for ever, and why that gives nobody anything. */
    private static final Map<String, String> NEVER_ENDS = Map.ofEntries(
            Map.entry("Alphabet", FUNCTION),
            Map.entry("JdkCrypto", FUNCTION),
            Map.entry("Sha256", FUNCTION),
            Map.entry("Signatures", FUNCTION),
            Map.entry("SimulatedSigner", FUNCTION),
            Map.entry("TableHasher", FUNCTION),
            Map.entry("MemoryTable", PART),
            Map.entry("SortedList", PART),
            Map.entry("CircleRing", STAND_IN),
            Map.entry("ListParts", STAND_IN),
            Map.entry("NumberedCounters", STAND_IN),
            Map.entry("RunningTotals", STAND_IN),
            Map.entry("RunningTotal", STAND_IN),
            Map.entry("RealDisk", REAL),
            Map.entry("RealServer", REAL),
            Map.entry("RemoteServer", REAL),
            Map.entry("ServerNode", REAL),
            Map.entry("Device", "one player has it, and both live as long as the test"),
            Map.entry("RandomStream", "a test's own, for one shuffle; nodes get theirs from their context"),
            Map.entry("SimulatedFibers", "what it makes belongs to the process that runs"),
            Map.entry("SimulatedIds", "a fresh name is all that it gives"));

    @Test
    @DisplayName("asks in every method whether its time is over")
    void asks() {
        Set<String> forgotten = new TreeSet<>();
        Set<String> kept = new TreeSet<>();
        for (JavaClass type : given()) {
            if (type.getAllSubclasses().stream().allMatch(JavaClass::isRecord) && !type.getAllSubclasses().isEmpty()) {
                continue; // values
            }
            for (JavaClass lent : LABS) {
                if (lent.isInterface() || !lent.isAssignableTo(type.getName()) || !isGivenByTestbeds(lent)) {
                    continue;
                }
                if (NEVER_ENDS.containsKey(lent.getSimpleName())) {
                    kept.add(lent.getSimpleName());
                } else {
                    methods(type)
                            .flatMap(method -> implementation(lent, method).stream())
                            .filter(method -> !asks(method, new HashSet<>()))
                            .forEach(method -> forgotten.add(type.getSimpleName() + ": " + method.getFullName()));
                }
            }
        }
        assertEquals(Set.of(), forgotten, "these methods can be used for ever");
        assertEquals(new TreeSet<>(NEVER_ENDS.keySet()), kept, "exceptions that nobody needs");
    }

    @Test
    @DisplayName("is found by what the contracts say, also where a callback gets it")
    void found() {
        Set<String> names = given().stream().map(JavaClass::getSimpleName).collect(Collectors.toSet());
        assertTrue(
                names.containsAll(Set.of("Script", "Tx", "Promise", "Time", "RaftContext", "Stable", "DeviceContext")),
                names.toString());
        assertFalse(names.contains("RaftNode") || names.contains("BookingService"), names.toString());
    }

    /** Hidden tests make things for a single call; what lives longer is the simulator's or a testbed's. */
    private static boolean isGivenByTestbeds(JavaClass type) {
        return type.getPackageName().startsWith("dev.assay.simulator") || type.getPackageName().contains(".testbed");
    }

    private static Stream<JavaMethod> methods(JavaClass type) {
        return type.getAllMethods().stream()
                .filter(method -> method.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(method -> !method.getName().equals("close")); // can be repeated, and does nothing then
    }

    private static Set<JavaMethod> implementation(JavaClass lent, JavaMethod declared) {
        return lent.getAllMethods().stream()
                .filter(method -> method.getName().equals(declared.getName())
                        && method.getRawParameterTypes().size() == declared.getRawParameterTypes().size()
                        && !method.getModifiers().contains(JavaModifier.ABSTRACT)
                        && !method.getModifiers().contains(JavaModifier.BRIDGE)
                        && !method.getOwner().isInterface())
                .collect(Collectors.toSet());
    }

    /** Whether a method, or one of ours that it calls, asks; or it passes the call on to another thing that is lent. */
    private static boolean asks(JavaMethod method, Set<String> seen) {
        if (!seen.add(method.getFullName())) {
            return false;
        }
        for (JavaMethodCall call : method.getMethodCallsFromSelf()) {
            JavaClass owner = call.getTargetOwner();
            if (ASKED.contains(owner.getName() + "." + call.getName())
                    || owner.isInterface() && isContract(owner) && call.getName().equals(method.getName())) {
                return true;
            }
            if (owner.getPackageName().startsWith("dev.assay.")
                    && call.getTarget().resolveMember().filter(next -> asks(next, seen)).isPresent()) {
                return true;
            }
        }
        return false;
    }

    // ------------------------------------------------------------------------------------------ what contracts say

    private static boolean isContract(JavaClass type) {
        return type.getPackageName().startsWith("dev.assay.kit")
                || type.getPackageName().matches("dev\\.assay\\.labs\\.[a-z]+");
    }

    private record Met(JavaClass type, boolean isGiven) {}

    private static Set<JavaClass> given() {
        Deque<Met> open = new ArrayDeque<>();
        Set<Met> seen = new HashSet<>();
        LABS.stream()
                .filter(type -> type.isInterface() && type.isAnnotatedWith("dev.assay.kit.Entry"))
                .forEach(type -> open.add(new Met(type, false)));
        while (!open.isEmpty()) {
            Met met = open.remove();
            if (!seen.add(met)) {
                continue;
            }
            if (met.type().isRecord()) {
                met.type().getFields().forEach(field -> meet(field.getType(), met.isGiven(), open));
                continue;
            }
            for (JavaType above : met.type().getInterfaces()) { // in Node<M, C> a node's context is named, and nowhere else
                above.getAllInvolvedRawTypes().stream()
                        .filter(inside -> !inside.equals(above.toErasure()))
                        .forEach(inside -> meet(inside, !met.isGiven(), open));
            }
            for (JavaMethod method : met.type().getAllMethods()) {
                if (isContract(method.getOwner())) {
                    meet(method.getReturnType(), met.isGiven(), open);
                    method.getParameterTypes().forEach(type -> meet(type, !met.isGiven(), open));
                }
            }
        }
        return seen.stream()
                .filter(met -> met.isGiven() && met.type().isInterface())
                .map(Met::type)
                .collect(Collectors.toSet());
    }

    /** A function takes what its giver has not: in {@code atomically(Function<Script, R>)} the script is given. */
    private static void meet(JavaType type, boolean isGiven, Deque<Met> open) {
        boolean isFunction = type.toErasure().getPackageName().equals("java.util.function");
        for (JavaClass inside : type.getAllInvolvedRawTypes()) {
            if (isContract(inside) && !inside.isEnum()) {
                open.add(new Met(inside, isFunction != isGiven));
            }
        }
    }
}
