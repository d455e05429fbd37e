package dev.assay.labs.raftkv;

/** What a server knows of the command of a request. */
public enum ReplyStatus {
    /** The command of this very request has been executed, and the reply has the machine's answer to it. */
    DONE,
    /** The command has not been executed for this request, and never will be. Another server may lead. */
    ELSEWHERE,
    /** The server has stopped leading. The command has been executed, or will be later, or never. */
    UNKNOWN
}
