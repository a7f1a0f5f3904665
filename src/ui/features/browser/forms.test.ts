import { expect, it } from 'vitest';
import { visitOf } from './forms.ts';

const form = { address: 'http://app/add?old=1', fields: [['a b', 'ü&\n']] } as const;

it('puts the fields of a GET in the place of the query', () => {
  expect(visitOf(form)).toEqual({ address: 'http://app/add?a+b=%C3%BC%26%0D%0A' });
});

it('posts them in the encoding that the form asks for', async () => {
  for (const encoding of [undefined, 'multipart/form-data']) {
    const { address, posted } = visitOf({ ...form, method: 'POST', encoding });
    const received = await new Response(posted?.body, { headers: { 'content-type': posted?.type ?? '' } }).formData();
    expect([address, ...received]).toEqual([form.address, ['a b', 'ü&\r\n']]);
  }
});
