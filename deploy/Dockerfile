# Builds from a clean clone:  docker build -f deploy/Dockerfile -t refund-fence .
# With --build-arg JAR=ledger/target/ledger-exec.jar it is the image of the ledger.
FROM eclipse-temurin:25.0.5.1_2-jre-noble@sha256:2ec98aa522c472deadfd2b7c5b39bca680e33ef522a53a72f10789bdf89a6bb5 AS runtime

FROM runtime AS build
RUN apt-get update && apt-get install --yes --no-install-recommends openjdk-21-jdk-headless curl unzip
WORKDIR /source
COPY . .
RUN ./refunds build

FROM runtime
ARG JAR=src/target/refunds-exec.jar
COPY --from=build --chmod=444 /source/${JAR} /app.jar
# By number, because the kubelet cannot tell that a name is not root. It writes only to /tmp.
USER 10001:10001
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-XX:MaxRAMPercentage=60", "-jar", "/app.jar"]
