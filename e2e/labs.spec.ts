import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { mainSteps } from './dock.ts';
import { findings } from './findings.ts';
import {
  beginShortLab,
  EXAMPLE_LAB,
  inPanel,
  KEY,
  panelOf,
  press,
  promptOf,
  runButton,
  SAMPLE,
  SHORT,
  sh,
  statusOf,
  stored,
  tab,
  terminalOf,
  test,
  typeLine,
  untilSaved,
  WORDS,
} from './lab.ts';
import { isShortened } from './shortened.ts';
import { like, pattern, say } from './words.ts';

test('the manual’s lab works on another site, and goes on in its next page', { tag: '@shortened' }, async ({
  page,
  publish,
}) => {
  const settings = readFileSync('docs/authors/lab.yaml', 'utf8');
  const site = await publish(
    { '/example-lab': EXAMPLE_LAB, '/next': SHORT, '/lab.yaml': settings },
    '?settings=lab.yaml',
  );
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url().replace(/.*\//, '')));
  await page.goto(`${site}example-lab`, { waitUntil: 'networkidle' });
  expect(asked).toEqual(['example-lab', 'lab.js?settings=lab.yaml', 'lab.yaml']);

  await press(page.getByRole('button', { name: WORDS.saveAs('web.yaml') }));
  // The site takes the window for as narrow as what the panel has left of it.
  await expect(page.getByText('Contents')).toBeHidden();
  await press(runButton(page, 'kubectl apply'));
  await expect(panelOf(page).getByRole('button', { name: /^Pod web-/ })).toHaveCount(2);

  await runButton(page, 'kubectl delete').click();
  await panelOf(page).getByRole('form').getByRole('button', { name: /^web-/ }).first().click();
  await expect(terminalOf(page)).toContainText('deleted');
  await typeLine(page, 'kubectl scale deployment web --replicas=4');
  await expect(panelOf(page).getByRole('listitem').filter({ hasText: 'four pods' })).toContainText(say('lab.done'));

  if (isShortened()) return;
  await press(runButton(page, 'kubectl port-forward'), WORDS.open);
  await page.getByRole('link', { name: 'localhost:8080' }).click();
  await expect(panelOf(page).frameLocator('iframe').locator('body')).toContainText('Welcome to nginx!');
  await untilSaved(page, 'curl');

  await page.goto(`${site}next`);
  await press(runButton(page, 'kubectl get pods'));
  await expect(terminalOf(page)).toContainText(/(pod\/web-.*){4}/s);
  await tab(page, 'dock.tools.editor').click();
  await panelOf(page).getByRole('button', { name: 'web.yaml' }).click();
  await panelOf(page)
    .getByRole('textbox', { name: say('editor.manifest') })
    .fill('edited\n');
  await panelOf(page)
    .getByRole('button', { name: say('editor.save'), exact: true })
    .click();
  await untilSaved(page, 'edited');
  await typeLine(page, 'wc -c web.yaml');
  await expect(terminalOf(page)).toContainText('7 web.yaml');
  await inPanel(page, 'lab.close').click();
  await expect(page.getByText('Contents')).toBeVisible();
});

test('an editor has the panel until it is left, and its block is done only then', { tag: '@long' }, async ({
  page,
  publish,
}) => {
  const files = {
    '/': sh('nano notes.txt'),
    '/lab.yaml': 'lab: 1\nplaceholders: { of-another-page: shop }\n',
  };
  await page.goto(await publish(files, '?settings=lab.yaml'));
  const nano = runButton(page, 'nano');
  await press(nano, WORDS.open);
  await expect(inPanel(page, 'dock.restore')).toBeVisible();
  await expect(inPanel(page, 'lab.values.change')).toHaveCount(0);
  await inPanel(page, 'terminal.discard').click();
  await expect(statusOf(nano)).toHaveText(WORDS.done);
  await expect(inPanel(page, 'dock.maximise')).toBeVisible();
});

test.describe('a lab', { tag: '@long' }, () => {
  test('moves between two tabs with all its work', async ({ page, context, publish }) => {
    const site = await beginShortLab(page, publish);
    await untilSaved(page, 'run one');
    const other = await context.newPage();
    await other.goto(site);
    await press(runButton(other, 'kubectl run two'));
    await untilSaved(other, 'run two');
    await expect(panelOf(page).getByRole('alert')).toHaveText(say('lab.taken'));
    await press(runButton(page, 'kubectl get pods'));
    await expect(terminalOf(page)).toContainText(/pod\/one\s*pod\/two/);
    await expect(inPanel(other, 'lab.continueHere')).toBeVisible();
  });

  test('keeps its resume point, its queue and an editor’s draft across a reload', async ({ page, publish }) => {
    await page.goto(await publish({ '/': sh('kubectl run one --image=nginx\nsleep 12\nvi notes.txt') }));
    await runButton(page, 'kubectl run').click();
    await expect.poll(() => stored(page, KEY, 'resume')).not.toBe('');
    await page.reload();
    await panelOf(page)
      .getByRole('textbox', { name: say('editor.manifest') })
      .fill('remember me');
    await untilSaved(page, 'remember me');
    await page.reload();
    await inPanel(page, 'terminal.save').click();
    await promptOf(page).press('ArrowUp');
    await expect(promptOf(page)).toHaveValue('vi notes.txt');
    await typeLine(page, 'cat notes.txt; kubectl get pods -o name');
    await expect(terminalOf(page)).toContainText(/remember me\s*pod\/one/);
  });

  test('of format 1 opens, continues in Orrery, and can be started again', async ({ page, context, publish }) => {
    await page.goto(await publish({ '/': SHORT }));
    await stored(page, KEY, 'lab', SAMPLE);
    await press(runButton(page, 'kubectl get pods'));
    await expect(terminalOf(page)).toContainText(/(pod\/web-.*){2}/s);

    const [full] = await Promise.all([context.waitForEvent('page'), inPanel(page, 'lab.open').click()]);
    await expect(full.getByRole('button', { name: /^Pod web-/ })).toHaveCount(2, { timeout: 90_000 });
    await full.close();

    await inPanel(page, 'lab.startAgain').click();
    await inPanel(page, 'lab.deleteAndStart').click();
    await expect(page.getByText(WORDS.done)).toHaveCount(0);
    await typeLine(page, 'kubectl get pods');
    await expect(terminalOf(page)).toContainText('No resources found');
  });

  test('that cannot be read says so, and stays as it is', async ({ page, publish }) => {
    await page.goto(await publish({ '/': SHORT }));
    const lab = JSON.parse(SAMPLE);
    const newer = JSON.stringify({ ...lab, run: { ...lab.run, version: 3 } });
    for (const [text, message] of [
      [newer, say('lab.newer')],
      [SAMPLE.slice(0, 200), say('lab.damaged')],
    ]) {
      await stored(page, KEY, 'lab', text);
      await runButton(page, 'kubectl get pods').click();
      await expect(panelOf(page).getByRole('alert')).toHaveText(message as string);
      await expect(inPanel(page, 'lab.startAgain')).toHaveCount(text === newer ? 0 : 1);
      expect(await stored(page, KEY)).toBe(text);
    }
  });

  for (const [why, method, name] of [
    ['blocked', 'IDBFactory.prototype.open', 'SecurityError'],
    ['full', 'IDBObjectStore.prototype.put', 'QuotaExceededError'],
  ])
    test(`works, with a message, if the storage is ${why}`, async ({ page, publish }) => {
      await page.addInitScript(`${method} = () => { throw new DOMException('', '${name}'); }`);
      await beginShortLab(page, publish);
      await expect(panelOf(page).getByText(say(`lab.unsaved.${why}`))).toBeVisible();
    });

  test('has the site’s files, and catches up with a reader who begins in the middle', async ({ page, publish }) => {
    const settings =
      'lab: 1\nfiles:\n  - app: [a.txt]\nsetup: [cd app]\npages:\n  two: { catchUp: [cp a.txt b.txt] }\n';
    const files = { '/two': sh('cat b.txt'), '/app/a.txt': 'from the site\n', '/lab.yaml': settings };
    await page.goto(`${await publish(files, '?settings=lab.yaml')}two`);
    await press(runButton(page, 'cat b.txt'));
    await expect(terminalOf(page)).toContainText('from the site');

    await page.goto(`${await publish({ ...files, '/lab.yaml': `${settings}clutser: {}` }, '?settings=lab.yaml')}two`);
    await runButton(page, 'cat b.txt').click();
    await expect(panelOf(page).getByRole('alert')).toContainText(/Line 7: .*"cluster"/);
  });

  test('shows an app’s page without running it or letting it load anything', async ({ page, publish }) => {
    const html =
      '<html><h1>Hello</h1><img src=/spy.png><script>top.document.title = 1</script><a href=/spy target=_self>Go</a>';
    const commands = `kubectl run web --image=nginx\nkubectl wait --for=condition=Ready pod/web
echo '${html}' | kubectl exec -i web -- tee /usr/share/nginx/html/index.html\nkubectl port-forward web 8080:80`;
    await page.goto(await publish({ '/': sh(commands) }));
    const answered: string[] = [];
    page.on('response', (response) => answered.push(response.url()));
    await press(runButton(page, 'kubectl run'), WORDS.open);
    await tab(page, 'dock.tools.browser').click();
    await panelOf(page).getByRole('button', { name: 'localhost:8080' }).click();
    await panelOf(page).frameLocator('iframe').getByText('Go').click();
    const address = panelOf(page).getByLabel(say('browser.address'));
    await address.fill('example.org');
    await address.press('Enter');
    await expect(panelOf(page).getByText(like('browser.outside'))).toBeVisible();
    expect(answered.filter((url) => /spy|example\.org/.test(url))).toEqual([]);
    await expect(page).toHaveTitle('Workshop');
  });

  test('reaches a node port and an Ingress from links, although the laptop forwards no port', async ({
    page,
    publish,
  }) => {
    const commands = `kubectl apply -f examples/install/ingress-nginx.yaml
kubectl run web --image=nginx
kubectl create service nodeport web --tcp=80 --node-port=30042
kubectl label pod web app=web
kubectl wait -A --for=condition=Ready pod -l 'app.kubernetes.io/component=controller' --timeout=2m
kubectl create ingress web --class=nginx --rule='shop.example.com/*=web:80'
sleep 5`;
    await page.goto(
      await publish({ '/': `${sh(commands)}[Port](http://localhost:30042) [Host](http://shop.example.com)` }),
    );
    await press(runButton(page, 'kubectl apply'));
    for (const name of ['Port', 'Host']) {
      await page.getByRole('link', { name }).click();
      await expect(panelOf(page).locator('[aria-busy=false]')).toContainText(like('browser.atNode'));
      await expect(panelOf(page).frameLocator('iframe').locator('body')).toContainText('Welcome to nginx!');
    }
  });

  test('works by keyboard, follows the theme, and is a sheet on a phone', async ({ page, publish }) => {
    await page.goto(await publish({ '/': SHORT }));
    const run = runButton(page, 'kubectl run one');
    await run.press('Enter');
    await expect(terminalOf(page)).toContainText('pod/one created');
    await expect(run).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(promptOf(page)).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('button', { name: WORDS.toTerminal })).toBeFocused();

    const panel = page.getByRole('complementary', { name: WORDS.cluster });
    await page.getByRole('separator', { name: WORDS.resize }).press('ArrowLeft');
    expect(await panel.boundingBox()).toMatchObject({ width: 672, height: 800 });
    expect(await findings(page)).toEqual([]);

    await page.evaluate(() => document.body.classList.add('dark'));
    await expect(panelOf(page).locator('html')).toHaveAttribute('data-theme', 'dark');
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(tab(page, 'dock.tools.terminal')).toBeVisible();
    expect(await panel.boundingBox()).toMatchObject({ x: 0, width: 390 });
    await tab(page, 'lab.map').click();
    await expect(panelOf(page).getByRole('button', { name: pattern`^Pod one` })).toBeVisible();
    expect(await findings(page)).toEqual([]);
  });

  test('is a page of the built manual', async ({ page }) => {
    const errors: string[] = [];
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.goto('manual/authors/example-lab.html');
    await press(runButton(page, 'kubectl get nodes'));
    await expect(terminalOf(page)).toContainText('kind-worker2');
    await expect(panelOf(page).getByText('four pods')).toBeVisible();
    expect(errors).toEqual([]);
  });
});

test('an answer has its chain, and a finding its repair, and the saved lab keeps all work', { tag: '@long' }, async ({
  page,
  publish,
}) => {
  const lab = [
    'kubectl create deployment web --image=nginx:1.27',
    'kubectl set image deployment/web nginx=nginx:no-such-tag',
  ];
  await page.goto(await publish({ '/': `# Images\n\n${lab.map(sh).join('')}` }));
  await press(runButton(page, 'kubectl create'));
  await expect(panelOf(page).locator('[data-answer]')).toContainText('ready', { timeout: 60_000 });
  await inPanel(page, 'story-controls.howItHappened').click({ timeout: 60_000 });
  const first = mainSteps(panelOf(page)).first();
  await first.press('Enter');
  await expect(panelOf(page).locator('[data-answer]')).toBeHidden();
  await tab(page, 'dock.tools.terminal').click();
  await typeLine(page, 'kubectl rollout status deploy/web | grep rolled');
  await expect(terminalOf(page)).toContainText('successfully rolled out', { timeout: 60_000 });

  await press(runButton(page, 'kubectl set image'));
  await inPanel(page, 'health.rollBack').click({ timeout: 60_000 });
  await expect(panelOf(page).getByText(like('lab.repaired'))).toBeVisible();
  await expect(panelOf(page).getByRole('button', { name: /^Pod web-/ })).toHaveCount(1, { timeout: 60_000 });
  await page.reload();
  await runButton(page, 'kubectl create').click();
  await expect(terminalOf(page)).toContainText('already exists', { timeout: 60_000 });
  await typeLine(page, 'kubectl get deploy web -o jsonpath="image={..image};"');
  await expect(terminalOf(page)).toContainText('image=nginx:1.27;');
  await expect(terminalOf(page)).toContainText('successfully rolled out');
});
