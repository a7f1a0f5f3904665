import { Aedes, type Client, type PublishPacket } from 'aedes';
import { createWebSocketStream, WebSocketServer } from 'ws';
import { unseal } from '../../classroom/seal.ts';
import { MAX_BULLETIN_BYTES, MAX_SEAT_BYTES } from '../../classroom/wire.ts';
import type { Extension } from '../extension.ts';

const TOPIC = /^orrery\/1\/([0-9a-f]{64})\/(stage|run|seats)$/;
/** A phone that has stopped reading is dropped, and catches up later: the others must not wait for it. */
const MOST_UNREAD_BYTES = 2 * MAX_BULLETIN_BYTES;

/** An MQTT broker for classrooms and nothing else; `addresses` are those at which the page is served. */
export async function openBroker(addresses: () => readonly string[]): Promise<Extension & { close(): void }> {
  const broker = await Aedes.createBroker({
    drainTimeout: 100,
    authorizePublish: (_client, packet, done) =>
      done(isAllowed(packet) ? null : new Error('not allowed in a classroom')),
    authorizeSubscribe: (_client, wanted, done) => done(null, TOPIC.test(wanted.topic) ? wanted : null),
  });
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_BULLETIN_BYTES + 1024 });
  // The short address leads to the class that is taught from this computer, never to one that a student has started.
  const own = new WeakSet<Client>();
  let taught: string | undefined;
  broker.on('publish', ({ topic }, client) => {
    if (client !== null && own.has(client) && topic.endsWith('/stage')) taught = TOPIC.exec(topic)?.[1];
  });
  return {
    name: 'classroom',
    offer: () => addresses().join(' '),
    lead: () => (taught === undefined ? '/class.html#early' : `/class.html#room=${taught}`),
    upgrade: (request, wire, unread) =>
      sockets.handleUpgrade(request, wire, unread, (socket) => {
        const client = broker.handle(
          createWebSocketStream(socket, { writableHighWaterMark: MOST_UNREAD_BYTES }),
          request,
        );
        if (request.socket.remoteAddress === request.socket.localAddress) own.add(client);
      }),
    close() {
      for (const socket of sockets.clients) socket.terminate();
      broker.close();
    },
  };
}

/** Students check signatures themselves; here a forgery is only kept from costing each of them the work. */
function isAllowed({ topic, payload, retain, qos }: PublishPacket): boolean {
  const [, room, part] = TOPIC.exec(topic) ?? [];
  if (room === undefined || retain || qos > 0) return false;
  return part === 'seats' ? payload.length <= MAX_SEAT_BYTES : unseal(Buffer.from(payload), room) !== undefined;
}
