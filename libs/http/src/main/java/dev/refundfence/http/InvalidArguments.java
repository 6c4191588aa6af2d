package dev.refundfence.http;

import dev.refundfence.core.LowerCaseEnum;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.TypeMismatchException;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.core.MethodParameter;
import org.springframework.validation.FieldError;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/**
 * Converts Spring's binding errors and Bean Validation errors to messages that give the field and the fix: "limit must be from 1 to 500".
 */
final class InvalidArguments {

    private InvalidArguments() {}

    static ProblemException toProblem(MethodArgumentTypeMismatchException wrong) {
        return new ProblemException(
                RequestProblem.PARAMETER_INVALID, wrong.getName() + " " + rule(wrong.getRequiredType()));
    }

    static ProblemException toProblem(MethodParameter argument, List<? extends MessageSourceResolvable> errors) {
        return new ProblemException(
                argument.hasParameterAnnotation(RequestBody.class)
                        ? RequestProblem.BODY_INVALID
                        : RequestProblem.PARAMETER_INVALID,
                errors.stream().map(error -> describe(argument, error)).sorted().collect(Collectors.joining("; ")));
    }

    private static String describe(MethodParameter argument, MessageSourceResolvable error) {
        if (!(error instanceof FieldError field)) {
            return StrictJson.snakeCase(argument.getParameter().getName()) + " " + error.getDefaultMessage();
        }
        String rule = field.contains(TypeMismatchException.class)
                ? rule(field.unwrap(TypeMismatchException.class).getRequiredType())
                : field.getDefaultMessage();
        return StrictJson.snakeCase(field.getField()) + " " + rule;
    }

    private static String rule(@Nullable Class<?> type) {
        if (type == int.class || type == Integer.class || type == long.class || type == Long.class) {
            return "must be a whole number within the allowed range";
        }
        if (type == boolean.class || type == Boolean.class) {
            return "must be true or false";
        }
        if (type != null && type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .map(constant -> constant instanceof LowerCaseEnum named ? named.word() : constant.toString())
                    .collect(Collectors.joining(", ", "must be one of ", ""));
        }
        return "is malformed; see the OpenAPI document for the format";
    }
}
