// The standard OpenTelemetry instrumentation, exported to a file as OTLP JSON. No resource detector runs.
const { appendFileSync } = require("node:fs");
const { registerInstrumentations } = require("@opentelemetry/instrumentation");
const { HttpInstrumentation } = require("@opentelemetry/instrumentation-http");
const { IORedisInstrumentation } = require("@opentelemetry/instrumentation-ioredis");
const { PgInstrumentation } = require("@opentelemetry/instrumentation-pg");
const { JsonTraceSerializer } = require("@opentelemetry/otlp-transformer");
const { resourceFromAttributes } = require("@opentelemetry/resources");
const { BatchSpanProcessor, NodeTracerProvider } = require("@opentelemetry/sdk-trace-node");

exports.start = ({ service, instance, traces }) => {
  const exporter = {
    export(spans, done) {
      appendFileSync(traces, `${Buffer.from(JsonTraceSerializer.serializeRequest(spans))}\n`);
      done({ code: 0 });
    },
    async shutdown() {},
  };
  const provider = new NodeTracerProvider({
    resource: resourceFromAttributes({ "service.name": service, "service.instance.id": instance }),
    spanProcessors: [new BatchSpanProcessor(exporter)],
  });
  provider.register();
  registerInstrumentations({
    instrumentations: [new HttpInstrumentation(), new PgInstrumentation(), new IORedisInstrumentation()],
  });
  return provider;
};
