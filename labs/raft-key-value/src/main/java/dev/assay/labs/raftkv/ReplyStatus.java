package dev.assay.labs.raftkv;

/** What a server knows about the outcome of a request's command. */
public enum ReplyStatus {
    /** The command of this very request has been executed, and the reply has the machine's answer to it. */
    DONE,
    /** The command has not been executed for this request, and never will be. Another server may lead. */
    ELSEWHERE,
    /** The server has stopped leading. The command may have been executed, may be executed later, or may never be. */
    UNKNOWN
}
