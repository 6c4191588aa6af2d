# One image for both services: a production jar from `./refunds build`, run by an unprivileged user.
FROM eclipse-temurin:25.0.5.1_2-jre-noble@sha256:2ec98aa522c472deadfd2b7c5b39bca680e33ef522a53a72f10789bdf89a6bb5
ARG JAR
COPY ${JAR} /app.jar
# By number, because the kubelet cannot tell that a name is not root.
USER 10001:10001
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-XX:MaxRAMPercentage=60", "-jar", "/app.jar"]
