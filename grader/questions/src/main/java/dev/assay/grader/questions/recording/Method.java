package dev.assay.grader.questions.recording;

import java.util.List;

/**
 * A method, constructor or lambda body of the submission.
 *
 * @param owner the binary name of its class
 * @param parameters the names of its parameters
 * @param statements the first lines of its statements, in the order of the code
 */
public record Method(String owner, String name, boolean isStatic, List<String> parameters, List<Line> statements) {
    public Method {
        parameters = List.copyOf(parameters);
        statements = List.copyOf(statements);
    }

    public boolean isLambda() {
        return name.startsWith("lambda$");
    }

    public boolean isConstructor() {
        return name.equals("<init>");
    }

    /** Whether it has a name in the source, unlike a lambda, a constructor or a static initializer. */
    public boolean isNamed() {
        return !isLambda() && !name.startsWith("<");
    }
}
