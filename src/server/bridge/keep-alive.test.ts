import { readFileSync } from 'node:fs';
import { connect } from 'node:tls';
import { load } from 'js-yaml';
import { expect, it, onTestFinished } from 'vitest';
import { openApi } from './api.ts';

interface Kubeconfig {
  readonly clusters: [{ cluster: { 'certificate-authority-data': string } }];
  readonly users: [{ user: { token: string } }];
}

it('a request that arrives while a large answer is still being written keeps its connection', async () => {
  const { url, board, kubeconfig, close } = await openApi();
  onTestFinished(close);
  const { clusters, users } = load(readFileSync(kubeconfig, 'utf8')) as Kubeconfig;
  const ca = atob(clusters[0].cluster['certificate-authority-data']);
  const socket = connect({ host: '127.0.0.1', port: Number(new URL(url).port), ca });
  const send = (method: string, body: string): void => {
    const headers = `Host: 127.0.0.1\r\nAuthorization: Bearer ${users[0].user.token}\r\nContent-Length: ${body.length}`;
    socket.write(`${method} /api/v1/configmaps HTTP/1.1\r\n${headers}\r\n\r\n${body}`);
  };
  const outcome = new Promise<string>((resolve) => {
    socket.on('error', () => resolve('dropped')).on('close', () => resolve('dropped'));
    board.plug((visit) => {
      if (visit.do !== 'open') return;
      if (visit.request.method === 'POST') return resolve('heard');
      const response = { status: 200, headers: {}, body: 'x'.repeat(16_000_000) };
      board.hear({ id: visit.id, piece: { is: 'answer', response } });
    });
  });
  // The body is longer than one TLS record.
  socket.once('data', () => send('POST', JSON.stringify({ data: 'y'.repeat(40_000) })));
  send('GET', '');
  expect(await outcome).toBe('heard');
  socket.destroy();
});
