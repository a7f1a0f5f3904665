import { expect, type Page, test } from '@playwright/test';
import { pause, typeAndAdvance } from './acts.ts';
import { openTerminal } from './dock.ts';
import { findings } from './findings.ts';
import { typeLine } from './free-play.ts';
import { button, commandLine, node, terminalOutput } from './locators.ts';
import { say } from './words.ts';

async function openShell(page: Page, options = '') {
  const complaints: string[] = [];
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(`index.html?seed=1${options}`);
  await openTerminal(page);
  const line = commandLine(page);
  const log = terminalOutput(page);
  const run = async (command: string, answer: string): Promise<void> => {
    await typeLine(page, command);
    await expect(log).toContainText(answer);
  };
  const paste = (text: string, times: number): Promise<void> =>
    line.evaluate(
      (input, pasted) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text', pasted.text.repeat(pasted.times));
        input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      },
      { text, times },
    );
  return { line, log, run, paste, complaints, screen: page.locator('.xterm-rows') };
}

test('what is typed is answered, completed and edited, in two terminals', { tag: '@quick' }, async ({ page }) => {
  const { line, log, run, screen, complaints } = await openShell(page);
  await run('kubectl create configmap shop', 'configmap/shop created');
  await expect(screen).toContainText('configmap/shop created');
  await page.locator('.xterm').dblclick({ position: { x: 30, y: 8 } });
  await page.keyboard.type('kubectl get cm sh');
  await line.press('Tab');
  await expect(screen).toContainText('$ kubectl get cm shop');
  await line.press('ArrowUp');
  await expect(line).toHaveValue('kubectl create configmap shop');
  await run('kubectl get cm -w', 'DATA');

  await button(page, say('terminal.another')).click();
  await line.fill('kubectl edit cm shop');
  await line.press('Enter');
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.insertText('data: {a: b}');
  await page.keyboard.press('Control+Enter');
  await expect(log).toContainText('configmap/shop edited');
  await expect(line).toBeFocused();

  await button(page, say('terminal.terminal', { id: 1 })).click();
  await expect(log).toContainText(/shop +1 /);
  await line.press('Control+c');
  await expect(log).toContainText('^C');
  expect(complaints).toEqual([]);
  expect(await findings(page, `section[aria-label="${say('dock.tools.terminal')}"]`)).toEqual([]);
  await line.press('Tab');
  await expect(line).not.toBeFocused();
});

test('an address is fetched once, and the past shows what it showed', { tag: '@long' }, async ({ page }) => {
  const url = 'https://files.invalid/map.yaml';
  let fetched = 0;
  await page.context().route(url, (route) => {
    fetched++;
    const body = '{apiVersion: v1, kind: ConfigMap, metadata: {name: far}}';
    return route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } });
  });
  const { log, run } = await openShell(page);
  await run(`kubectl apply -f ${url}`, 'configmap/far created');
  await expect(log).toContainText(`Your browser fetches ${url}`);
  await pause(page);
  await page.getByRole('slider').press('Home');
  await expect(log).not.toContainText('created');
  await page.getByRole('slider').press('End');
  await expect(log).toContainText('configmap/far created');
  expect(fetched).toBe(1);
});

test('huge pastes and endless loops leave the page alive, also without a worker', { tag: '@long' }, async ({
  page,
}) => {
  const { line, log, run, paste, screen } = await openShell(page, '&engine=page');
  await paste('echo 1234\n', 1_000_000);
  // A narrow terminal wraps the message, and its rows are read without the spaces at their ends.
  const unspaced = (text: string | null) => text?.replace(/\s/g, '');
  await expect
    .poll(async () => unspaced(await screen.textContent()))
    .toContain(unspaced(say('terminal.tooLong', { megabytes: '10.0' })));
  await paste('echo $((6 * 7))\n', 50_000);
  await expect(log).toContainText('42');
  await line.press('Control+c');
  await run('while true; do kubectl version --client; done', 'Client Version');
  await line.press('Control+c');
  await run('seq 300000 > big; cat big; echo "o"ver', 'over');
});

test('the line that a button shows runs with one click', { tag: '@long' }, async ({ page }) => {
  await page.goto('index.html?seed=1');
  await node(page, 'kind-worker2').click();
  await button(page, say('terminal.runLine', { line: 'kubectl cordon kind-worker2' })).click();
  await expect(terminalOutput(page)).toContainText('node/kind-worker2 cordoned');
});

test("a node's tools are loaded on first use, and its files decide what runs", { tag: '@long' }, async ({ page }) => {
  const { run, complaints } = await openShell(page);
  await run('ssh kind-control-plane kubeadm version -o short', 'v1.36');
  await run('ssh kind-control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; echo moved $?', 'moved 0');
  await typeAndAdvance(page, 'sleep 5; kubectl get nodes', 10);
  await expect(terminalOutput(page)).toContainText('was refused');
  expect(complaints).toEqual([]);
});

test('a container has agnhost, its cgroup and the links of its volumes', { tag: '@long' }, async ({ page }) => {
  const { run, complaints } = await openShell(page);
  await run('kubectl run t --image=registry.k8s.io/e2e-test-images/agnhost:2.59', 'pod/t created');
  await typeAndAdvance(page, 'kubectl wait --for=condition=Ready pod/t', 30);
  await expect(terminalOutput(page)).toContainText('condition met');
  await run('kubectl exec t -- /agnhost mounttest --fs_type=/dev/shm', '"/dev/shm": tmpfs');
  await run('kubectl exec t -- cat /sys/fs/cgroup/cpu.max', 'max 100000');
  await run('kubectl exec t -- ls -l /run/secrets/kubernetes.io/serviceaccount', 'token -> ..data/token');
  await run('kubectl exec t -- ip -br address', '10.244.');
  expect(complaints).toEqual([]);
});

test('server-side apply and access reviews are loaded with the terminal', { tag: '@long' }, async ({ page }) => {
  const { run } = await openShell(page);
  await run(
    'kubectl create configmap shop --dry-run=client -o yaml | kubectl apply --server-side -f -',
    'serverside-applied',
  );
  await run('kubectl auth whoami', 'kubernetes-admin');
});

test('a command that is typed as soon as the prompt appears is run', { tag: '@long' }, async ({ page }) => {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const prompt = document.querySelector<HTMLInputElement>('input[data-prompt]');
      if (prompt === null) return;
      observer.disconnect();
      prompt.value = 'kubectl create configmap early';
      prompt.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
    }).observe(document, { childList: true, subtree: true });
  });
  const { log } = await openShell(page);
  await expect(log).toContainText('configmap/early created');
});

test('a password is neither shown nor kept', { tag: '@long' }, async ({ page }) => {
  const { line, log, run, screen } = await openShell(page);
  await run('docker login -u ada', 'Password:');
  await line.pressSequentially('sesame');
  await expect(screen).not.toContainText('sesame');
  await line.press('Enter');
  await expect(log).toContainText('Login Succeeded');
  await line.press('ArrowUp');
  await expect(screen).toContainText(/Login Succeeded\s*\$ docker login -u ada/);
});
