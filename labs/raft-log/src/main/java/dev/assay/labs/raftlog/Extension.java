package dev.assay.labs.raftlog;

/** Messages that only optional features of Raft send. A server without these features may ignore all of them. */
public sealed interface Extension extends RaftMessage
        permits PreVote, PreVoteReply, TimeoutNow, LeaderCheck, LeaderCheckReply {}
