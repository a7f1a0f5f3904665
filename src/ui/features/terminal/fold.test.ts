import { expect, it } from 'vitest';
import { broken, folded, squeezed, tableWidth } from './fold.ts';
import { painted, plain } from './paint.ts';

it('breaks sentences between words, and a word only if it is wider than the screen', () => {
  expect(folded('lists all the containers', 16)).toBe('lists all the\ncontainers');
  expect(folded('a 0123456789abcdef', 10)).toBe('a 01234567\n89abcdef');
});

it('keeps the rows of tables whole, and asks for their width', () => {
  const row = 'web   1/1   Running   10.244.1.2';
  expect(folded(row, 10)).toBe(row);
  expect(tableWidth(`a sentence that is longer than the row\n${row}\n$ echo   ${row}`)).toBe(row.length + 1);
});

it('keeps the message of an event in sight, in its column or else below its row', () => {
  const row = 'Warning   Failed  the image was not found in the registry';
  expect(folded(row, 48)).toBe(`Warning   Failed  the image was not found in the\n${' '.repeat(18)}registry`);
  expect(folded(row, 30)).toBe('Warning   Failed\n    the image was not found in\n    the registry');
  expect(tableWidth(row)).toBe(18);
});

it('breaks the typed line where a row is full', () => {
  expect(broken('abcdefgh', 2, 5)).toBe('abc\ndefgh\n');
});

it('marks all rows of a marked line', () => {
  const rows = painted('the image was not found\nother', /not found/, 14).split('\n');
  expect(rows.map(plain)).toEqual(['the image was', 'not found', 'other']);
  expect(rows.map((row) => row !== plain(row))).toEqual([true, true, false]);
});

it('colours the status of a pod that is ready or failing', () => {
  const rows = ['1/1     Running', '0/1     Running', '0/1     ErrImagePull'].map((one) => `web   ${one}   0`);
  expect(rows.map((row) => painted(row) !== row)).toEqual([true, false, true]);
});

it('takes columns that are set apart by tabs for a table', () => {
  expect(folded('1\tdeployed\tshop', 12)).toBe('1       deployed        shop');
  expect(tableWidth('1\tdeployed\tshop')).toBe(29);
});

it('puts labels below their row where they do not fit, however wide the other columns are', () => {
  expect(folded('web   1/1   Running   app=web', 12)).toBe('web   1/1   Running\n    app=web');
  expect(folded('web   1/1   Running   app=web', 24)).toBe('web   1/1   Running\n    app=web');
});

it('moves the columns of a table closer together, as far as it takes and only if that makes it fit', () => {
  const table = '$ kubectl get pods\nNAME   READY   STATUS    RESTARTS\nweb    1/1     Running   3 (9s ago)\n';
  expect(squeezed(table, 35)).toBe(table);
  expect(squeezed(table, 34)).toBe(
    '$ kubectl get pods\nNAME  READY  STATUS   RESTARTS\nweb   1/1    Running  3 (9s ago)\n',
  );
  expect(squeezed(table, 29)).toBe('$ kubectl get pods\nNAME READY STATUS  RESTARTS\nweb  1/1   Running 3 (9s ago)\n');
  expect(painted('web 1/1 Running 0')).not.toBe('web 1/1 Running 0');
});

it('continues a table below itself on a narrow screen, and repeats the names', () => {
  const table = 'NAME   READY   STATUS    IP           NOMINATED NODE\nshop   1/1     Running   10.244.1.2   <none>\n';
  expect(squeezed(table, 32).split('\n')).toEqual([
    'NAME  READY  STATUS   IP',
    'shop  1/1    Running  10.244.1.2',
    '',
    'NAME  NOMINATED NODE',
    'shop  <none>',
    '',
  ]);
  const other = 'NAME         TYPE\nkubernetes   ClusterIP\n';
  expect(squeezed(other + table, 32)).toBe(other + squeezed(table, 32));
  const nameless = table.replace('NAME', 'TYPE');
  expect(squeezed(nameless, 32)).toBe(nameless);
  const wide = table.replace('<none>', 'n'.repeat(60));
  expect(squeezed(wide, 70)).toBe(wide);
});

it('counts two cells for a Chinese character, in output and in what is typed', () => {
  expect(folded('商店打不开了，请看 shop.yaml', 12)).toBe('商店打不开\n了，请看\nshop.yaml');
  expect(broken('你好ab你好', 2, 7)).toBe('你好a\nb你好');
  expect(broken('你好你好', 2, 7)).toBe('你好\n你好');
});

it('keeps the short message of an event in sight after its table was squeezed', () => {
  const row = '17s      Normal Pulling                 Pod/shop               ';
  expect(folded(`${row}Pulling image "orrery/shop:1.0"`, 75).split('\n')).toEqual([
    row.trimEnd(),
    '    Pulling image "orrery/shop:1.0"',
  ]);
});
