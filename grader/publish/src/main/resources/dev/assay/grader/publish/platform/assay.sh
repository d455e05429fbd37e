#!/bin/sh
# Starts Assay as it was built, with the Java that lies beside it in jdk/, or else the machine's own.
# ASSAY_ONCE is set where nothing is kept for a next start, so that nothing is made for one.
home=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 4
java=$home/jdk/bin/java
[ -x "$java" ] || java=${JAVA_HOME:+$JAVA_HOME/bin/}java
# Without a UTF-8 locale, Java cannot open files whose names are not ASCII.
[ "$(locale charmap 2> /dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
for cache in "$home"/cache/grader-*.aot; do [ -r "$cache" ] || cache=''; done

exec "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -XX:Tier3BackEdgeThreshold=6000 \
    --enable-native-access=ALL-UNNAMED \
    ${cache:+"-XX:AOTCache=$cache"} ${cache:+-XX:+UnlockDiagnosticVMOptions -XX:+VerifySharedSpaces} \
    ${ASSAY_ONCE:+-Dassay.aot=off} -Xlog:disable -Dassay.launched=yes -Dassay.home="$home" \
    -cp "$home/lib/*" dev.assay.grader.cli.Assay "$@"
