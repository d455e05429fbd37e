package dev.assay.kit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a lab's solution interface that creates library objects, such as data structures. All such objects
 * of one run live in the same process, so they share static fields. On the interface itself it marks every method.
 *
 * <p>Any other object that a test asks the solution for, such as a server, a client or a replica, runs as a process of
 * its own, with its own copy of every static field.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface SameProcess {}
