package dev.assay.grader.questions.recording;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** One recorded execution of a method. */
public final class Call {
    /** Far more than a student can follow by hand. */
    static final int MAX_EVENTS = 300;

    private final Method method;
    private final Optional<Event> origin;
    private final List<Event> events = new ArrayList<>();

    Call(Method method, Optional<Event> origin) {
        this.method = method;
        this.origin = origin;
    }

    public Method method() {
        return method;
    }

    /** The caller's last event before this call. It is empty if the lab, and not the student's code, made the call. */
    public Optional<Event> origin() {
        return origin;
    }

    /** The first events of this call and of the calls that it makes, starting with its entry. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Adds an event to this call and its callers. */
    void add(Event event) {
        for (Call call = this;
                call != null && call.events.size() < MAX_EVENTS;
                call = call.origin.map(Event::call).orElse(null)) {
            call.events.add(event);
        }
    }
}
