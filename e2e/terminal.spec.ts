import { expect, type Page, test } from '@playwright/test';
import { findings } from './findings.ts';

async function openTerminal(page: Page, options = '') {
  const complaints: string[] = [];
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.goto(`index.html?seed=1${options}`);
  await page.getByRole('button', { name: 'Terminal', exact: true }).click();
  const line = page.getByLabel('Command line');
  const log = page.getByRole('log', { name: 'What the terminal has shown' });
  const run = async (command: string, answer: string): Promise<void> => {
    await line.fill(command);
    await line.press('Enter');
    await expect(log).toContainText(answer, { timeout: 30_000 });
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

test('what is typed is answered, completed and edited, in two terminals', async ({ page }) => {
  const { line, log, run, screen, complaints } = await openTerminal(page);
  await run('kubectl create configmap shop', 'configmap/shop created');
  await expect(screen).toContainText('configmap/shop created');
  await page.locator('.xterm').dblclick({ position: { x: 30, y: 8 } });
  await page.keyboard.type('kubectl get cm sh');
  await line.press('Tab');
  await expect(screen).toContainText('$ kubectl get cm shop');
  await line.press('ArrowUp');
  await expect(line).toHaveValue('kubectl create configmap shop');
  await run('kubectl get cm -w', 'DATA');

  await page.getByRole('button', { name: 'Another terminal' }).click();
  await line.fill('kubectl edit cm shop');
  await line.press('Enter');
  await page.locator('.cm-content').press('Control+End');
  await page.keyboard.insertText('data: {a: b}');
  await page.keyboard.press('Control+Enter');
  await expect(log).toContainText('configmap/shop edited');
  await expect(line).toBeFocused();

  await page.getByRole('button', { name: 'Terminal 1' }).click();
  await expect(log).toContainText(/shop +1 /);
  await line.press('Control+c');
  await expect(log).toContainText('^C');
  expect(complaints).toEqual([]);
  expect(await findings(page, 'section[aria-label="Terminal"]')).toEqual([]);
  await line.press('Tab');
  await expect(line).not.toBeFocused();
});

test('an address is fetched once, and the past shows what it showed', async ({ page }) => {
  const url = 'https://files.invalid/map.yaml';
  let fetched = 0;
  await page.context().route(url, (route) => {
    fetched++;
    const body = '{apiVersion: v1, kind: ConfigMap, metadata: {name: far}}';
    return route.fulfill({ body, headers: { 'access-control-allow-origin': '*' } });
  });
  const { log, run } = await openTerminal(page);
  await run(`kubectl apply -f ${url}`, 'configmap/far created');
  await expect(log).toContainText(`Your browser fetches ${url}`);
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('slider').press('Home');
  await expect(log).not.toContainText('created');
  await page.getByRole('slider').press('End');
  await expect(log).toContainText('configmap/far created');
  expect(fetched).toBe(1);
});

test('huge pastes and endless loops leave the page alive, also without a worker', async ({ page }) => {
  const { line, log, run, paste, screen } = await openTerminal(page, '&engine=page');
  await paste('echo 1234\n', 1_000_000);
  await expect(screen).toContainText('Nothing was pasted: the text has 10.0 MB');
  await paste('echo $((6 * 7))\n', 50_000);
  await expect(log).toContainText('42');
  await line.press('Control+c');
  await run('while true; do kubectl version --client; done', 'Client Version');
  await line.press('Control+c');
  await run('seq 300000 > big; cat big; echo "o"ver', 'over');
});

test('the line that a button shows runs with one click', async ({ page }) => {
  await page.goto('index.html?seed=1');
  await page.getByRole('button', { name: /^Node kind-worker2,/ }).click();
  await page.getByRole('button', { name: 'Run in the terminal: kubectl cordon kind-worker2' }).click();
  await expect(page.getByRole('log', { name: 'What the terminal has shown' })).toContainText(
    'node/kind-worker2 cordoned',
  );
});

test("a node's tools are loaded on first use, and its files decide what runs", async ({ page }) => {
  const { run, complaints } = await openTerminal(page);
  await run('ssh kind-control-plane kubeadm version -o short', 'v1.35');
  await run('ssh kind-control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root; echo moved $?', 'moved 0');
  await run('sleep 5; kubectl get nodes', 'was refused');
  expect(complaints).toEqual([]);
});

test('a container has agnhost, its cgroup and the links of its volumes', async ({ page }) => {
  const { run, complaints } = await openTerminal(page);
  await run('kubectl run t --image=registry.k8s.io/e2e-test-images/agnhost:2.59', 'pod/t created');
  await run('kubectl wait --for=condition=Ready pod/t', 'condition met');
  await run('kubectl exec t -- /agnhost mounttest --fs_type=/dev/shm', '"/dev/shm": tmpfs');
  await run('kubectl exec t -- cat /sys/fs/cgroup/cpu.max', 'max 100000');
  await run('kubectl exec t -- ls -l /run/secrets/kubernetes.io/serviceaccount', 'token -> ..data/token');
  await run('kubectl exec t -- ip -br address', '10.244.');
  expect(complaints).toEqual([]);
});

test('server-side apply and access reviews are loaded with the terminal', async ({ page }) => {
  const { run } = await openTerminal(page);
  await run(
    'kubectl create configmap shop --dry-run=client -o yaml | kubectl apply --server-side -f -',
    'serverside-applied',
  );
  await run('kubectl auth whoami', 'kubernetes-admin');
});
