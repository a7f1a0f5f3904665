import mqtt, { type IClientOptions, type MqttClient } from 'mqtt';

/** Connects to a broker, and again whenever it has gone away. What is said meanwhile is dropped: it would be old. */
export function dial(broker: string, will?: IClientOptions['will']): MqttClient {
  const client = mqtt.connect(broker, {
    protocolVersion: 4,
    keepalive: 60,
    connectTimeout: 10_000,
    // Not the whole class at once.
    reconnectPeriod: 500 + Math.random() * 1_500,
    reconnectOnConnackError: true,
    queueQoSZero: false,
    resubscribe: false,
    timerVariant: 'native',
    will,
  });
  // Every failure is followed by `close`, which is what users are told of.
  return client.on('error', () => {});
}
