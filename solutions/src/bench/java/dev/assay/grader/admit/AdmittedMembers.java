package dev.assay.grader.admit;

import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What student code may call of the JDK, member by member. In this package because the list is closed to others. */
public final class AdmittedMembers {
    private final AllowList allowed;

    /** For JUnit labs, or for labs with a contract. */
    public AdmittedMembers(boolean isJUnit) {
        allowed = isJUnit ? AllowList.forJUnitLabs() : AllowList.forContractLabs();
    }

    /** All public methods and constructors of the classes that are listed by name, in the order of their names. */
    public List<Executable> all() throws ClassNotFoundException {
        List<Executable> members = new ArrayList<>();
        for (String name : new TreeSet<>(allowed.namedMembers().keySet())) {
            Class<?> type = Class.forName(name, false, ClassLoader.getPlatformClassLoader());
            Stream.of(type.getDeclaredMethods())
                    .filter(method -> !method.isSynthetic() && isAdmitted(method, method.getName()))
                    .sorted((one, other) -> one.toString().compareTo(other.toString()))
                    .forEach(members::add);
            if (!Modifier.isAbstract(type.getModifiers())) {
                for (Constructor<?> constructor : type.getDeclaredConstructors()) {
                    if (isAdmitted(constructor, "<init>")) {
                        members.add(constructor);
                    }
                }
            }
        }
        return members;
    }

    private boolean isAdmitted(Executable member, String name) {
        Stream<Class<?>> types = member instanceof Method method
                ? Stream.concat(Stream.of(method.getReturnType()), Arrays.stream(method.getParameterTypes()))
                : Arrays.stream(member.getParameterTypes());
        return Modifier.isPublic(member.getModifiers())
                && allowed.admits(member.getDeclaringClass().getName(), name, descriptor(member))
                && types.map(AdmittedMembers::element)
                        .allMatch(type -> type.isPrimitive() || allowed.admits(type.getName()));
    }

    private static MethodTypeDesc descriptor(Executable member) {
        Class<?> result = member instanceof Method method ? method.getReturnType() : void.class;
        return MethodType.methodType(result, member.getParameterTypes()).describeConstable().orElseThrow();
    }

    private static Class<?> element(Class<?> type) {
        return type.isArray() ? element(type.componentType()) : type;
    }
}
