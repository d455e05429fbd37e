package dev.assay.kit.port;

/** A newer epoch owns the resource. The call had no effect, and the caller is no longer the owner. */
public final class Fenced extends PortException {
    private static final long serialVersionUID = 1;

    /**
     * Made by ports.
     *
     * @param what which call it was
     */
    public Fenced(String what) {
        super(what);
    }
}
