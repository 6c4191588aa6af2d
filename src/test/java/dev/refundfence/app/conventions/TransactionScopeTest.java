package dev.refundfence.app.conventions;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.provider.ProviderGateway;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A provider call inside a transaction would hold a payment's lock for seconds, and a rollback would lose its result. This test follows
 * the calls in the bytecode, because ArchUnit cannot tell a transaction's lambda from the method around it.
 */
class TransactionScopeTest {

    private static final ClassDesc GATEWAY = describe(ProviderGateway.class);
    private static final Set<String> NETWORK_CALLS =
            Set.of("send", "lookUp", "find", "findPayment", "readPayment", "balance", "unmetPrerequisites");

    /** Whoever has one of these is inside a transaction. */
    private static final Set<ClassDesc> IN_TRANSACTION = Stream.of(
                    Tx.class, LockedPayment.class, LockedRefund.class, LockedOutflow.class)
            .map(TransactionScopeTest::describe)
            .collect(Collectors.toSet());

    private record Method(ClassDesc owner, String name, MethodTypeDesc type) {

        @Override
        public String toString() {
            return owner.displayName() + "." + name;
        }
    }

    private final Map<Method, List<Method>> callees = new HashMap<>();
    private final List<Method> transactional = new ArrayList<>();

    @Test
    void no_transaction_calls_a_provider() throws IOException {
        for (JavaClass type : ArchitectureTest.CODE) {
            try (InputStream bytes =
                    type.getSource().orElseThrow().getUri().toURL().openStream()) {
                add(ClassFile.of().parse(bytes.readAllBytes()));
            }
        }

        assertThat(pathsToProviders(transactional)).isEmpty();
        // The search itself works: it finds the worker's call, which is outside any transaction.
        assertThat(transactional).hasSizeGreaterThan(500);
        assertThat(pathsToProviders(callees.keySet().stream()
                        .filter(method -> method.toString().equals("WorkerSteps.call"))
                        .toList()))
                .anyMatch(path -> path.endsWith("ProviderGateway.send"));
    }

    private void add(ClassModel type) {
        boolean holdsTransaction =
                type.fields().stream().anyMatch(field -> IN_TRANSACTION.contains(field.fieldTypeSymbol()));
        for (MethodModel model : type.methods()) {
            var method =
                    new Method(type.thisClass().asSymbol(), model.methodName().stringValue(), model.methodTypeSymbol());
            if (holdsTransaction || method.type().parameterList().stream().anyMatch(IN_TRANSACTION::contains)) {
                transactional.add(method);
            }
            model.code()
                    .ifPresent(code ->
                            code.forEach(element -> targets(element).forEach(target -> link(method, target))));
            type.interfaces()
                    .forEach(parent -> link(new Method(parent.asSymbol(), method.name(), method.type()), method));
        }
    }

    private void link(Method caller, Method callee) {
        callees.computeIfAbsent(caller, _ -> new ArrayList<>()).add(callee);
    }

    /** The method that an instruction calls, or the lambda that it creates. */
    private static Stream<Method> targets(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                Stream.of(new Method(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()));
            case InvokeDynamicInstruction lambda ->
                lambda.bootstrapArgs().stream()
                        .filter(DirectMethodHandleDesc.class::isInstance)
                        .map(DirectMethodHandleDesc.class::cast)
                        .filter(handle -> handle.lookupDescriptor().startsWith("("))
                        .map(handle -> new Method(
                                handle.owner(),
                                handle.methodName(),
                                MethodTypeDesc.ofDescriptor(handle.lookupDescriptor())));
            default -> Stream.empty();
        };
    }

    private List<String> pathsToProviders(List<Method> starts) {
        Map<Method, String> paths = new HashMap<>();
        starts.forEach(start -> paths.put(start, start.toString()));
        List<String> found = new ArrayList<>();
        Queue<Method> open = new ArrayDeque<>(starts);
        while (!open.isEmpty()) {
            Method caller = open.remove();
            for (Method callee : callees.getOrDefault(caller, List.of())) {
                String path = paths.get(caller) + " > " + callee;
                if (callee.owner().equals(GATEWAY) && NETWORK_CALLS.contains(callee.name())) {
                    found.add(path);
                } else if (paths.putIfAbsent(callee, path) == null) {
                    open.add(callee);
                }
            }
        }
        return found;
    }

    private static ClassDesc describe(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }
}
