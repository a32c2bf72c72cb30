package io.barnabas.metadata;

import java.util.List;
import org.apache.ratis.server.impl.DivisionPropertiesImpl;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.JavaUtils;

/** The check that the class path has Barnabas' versions of some Ratis classes before the original ones. */
final class ReplacedRatisClasses {

    private ReplacedRatisClasses() {}

    /** Checks that Barnabas' versions of some Ratis classes are in use: with the original ones, a full disk loses votes. */
    static void requireInUse() {
        List<String> ratis = List.of(place(JavaUtils.class), place(ServerImplUtils.class));
        for (Class<?> own : List.of(
                AtomicFileOutputStream.class, AwaitForSignal.class, DivisionPropertiesImpl.class, LogSegment.class)) {
            String found = place(own);
            if (ratis.contains(found)) {
                throw new IllegalStateException("Ratis comes before Barnabas on the class path (" + found
                        + "); metadata-quorum must come first");
            }
        }
    }

    /** Returns the jar or directory of a class. A class that comes from an AOT cache does not know it itself. */
    private static String place(Class<?> of) {
        String file = of.getName().replace('.', '/') + ".class";
        String found = of.getClassLoader().getResource(file).toString();
        return found.substring(0, found.length() - file.length());
    }
}
