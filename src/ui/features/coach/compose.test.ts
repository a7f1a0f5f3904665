import { expect, it } from 'vitest';
import { isComposeText, showsCompose } from './compose.ts';

const COMPOSE = 'services:\n  web:\n    image: nginx\n';

it('tells a Compose file from a manifest, a lesson and a chart’s values', () => {
  expect(isComposeText(COMPOSE)).toBe(true);
  expect(isComposeText('version: "3"\r\nservices:\r\n  web:\r\n    build: .\r\n')).toBe(true);
  expect(isComposeText(`kind: Stack\n${COMPOSE}`)).toBe(false);
  expect(isComposeText(`lesson: 2\n${COMPOSE}`)).toBe(false);
  expect(isComposeText('services:\n  - port: 80\n')).toBe(false);
});

it('notices Compose in a terminal, but not a file that is only printed', () => {
  expect(showsCompose('docker compose up\n')).toBe(true);
  expect(showsCompose('docker-compose up\n')).toBe(true);
  expect(showsCompose('services:\nbash: services:: command not found\n')).toBe(true);
  expect(showsCompose(`cat docker-compose.yml\n${COMPOSE}`)).toBe(false);
});
