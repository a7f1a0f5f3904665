import { expect, type Page, test } from '@playwright/test';
import { openTerminal, pane, toolTab } from './dock.ts';
import { findings } from './findings.ts';
import { asReturning, typeLine } from './free-play.ts';
import { button, service, terminalOutput } from './locators.ts';
import { SERVE_SITE } from './served-site.ts';
import { like, say } from './words.ts';

const browser = (page: Page) => pane(page, 'browser');
const shown = (page: Page) => browser(page).frameLocator('iframe');

async function visit(page: Page, address: string): Promise<void> {
  await page.getByLabel(say('browser.address'), { exact: true }).fill(address);
  await page.keyboard.press('Enter');
}

const RUN_WEB = 'kubectl run web --image=nginx -l app=web && kubectl wait --for=condition=Ready pod/web';

async function startWeb(page: Page, then: string, options = ''): Promise<void> {
  await asReturning(page);
  await page.goto(`index.html?seed=1${options}`);
  await openTerminal(page);
  await typeLine(page, `${RUN_WEB} && ${then}`);
}

test('a node port is offered, says which pod has answered, and explains a failure', async ({ page }) => {
  await startWeb(page, 'kubectl create service nodeport web --tcp=80 --node-port=30042 && sleep 2 && echo "all"set');
  await expect(terminalOutput(page)).toContainText('allset');
  await toolTab(page, 'browser').click();
  await button(browser(page), /:30042.*NodePort web/).click();
  await expect(shown(page).getByRole('heading')).toHaveText('Welcome to nginx!');
  await expect(browser(page)).toContainText(like('browser.answeredBy', { pod: 'web' }));
  await visit(page, 'localhost:9');
  await expect(browser(page)).toContainText(say('browser.notForwarded', { port: 9 }));
  expect(await findings(page)).toEqual([]);

  await toolTab(page, 'terminal').click();
  await typeLine(page, 'kubectl delete pod web && sleep 2 && echo "all"gone');
  await expect(terminalOutput(page)).toContainText('allgone');
  await service(page, 'web').click();
  await button(page, say('free-play.traffic.browse')).first().click();
  await expect(browser(page)).toContainText('has no ready endpoints');
});

test('`open` shows a forwarded port, whose page runs nothing and reaches only the model', async ({ page }) => {
  const away = 'http://localhost:9/spy';
  const html = [
    `<meta http-equiv=refresh content="0;url=${away}"><link rel=prefetch href=${away}><link rel=stylesheet href=${away}>`,
    `<style>@import url(${away}); h1 { color: rgb(1, 2, 3); background: url(${away}) }</style>`,
    `<h1>Hello</h1><img src=/spy srcset=${away} onerror="top.document.title=1"><script>top.document.title=1</script>`,
    `<form action=${away}><button>Send</button></form><iframe src=/spy></iframe><a href=two.html ping=${away} target=_top>Next</a>`,
  ].join('');
  const serve = (text: string, file: string): string =>
    `echo '${text}' | kubectl exec -i web -- tee /usr/share/nginx/html/${file} > /dev/null`;
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const pages = `${serve(html, 'index.html')} && ${serve('<p>Second</p>', 'two.html')}`;
  await startWeb(page, `${pages}; kubectl port-forward web 8080:80 & sleep 1; open http://localhost:8080`);
  await expect(shown(page).getByRole('heading')).toHaveCSS('color', 'rgb(1, 2, 3)');
  await expect(browser(page)).toContainText(like('browser.answeredBy', { pod: 'web' }));
  await expect(browser(page)).toContainText(say('browser.noScripts'));
  await shown(page).getByRole('button').click();
  await expect(browser(page)).toContainText(say('browser.notForwarded', { port: 9 }));
  await button(page, say('browser.back')).last().click();
  await shown(page).getByRole('link').click();
  await expect(shown(page).getByText('Second')).toBeVisible();
  await button(page, say('browser.back')).last().click();
  await expect(shown(page).getByRole('heading')).toBeVisible();
  expect(asked.filter((url) => /spy|two\.html/.test(url))).toEqual([]);
  await expect(page).not.toHaveTitle('1');
});

test('a page gets its styles and pictures from its pod, and sends its forms there', async ({ page }) => {
  await asReturning(page);
  await page.goto('index.html?seed=1');
  await openTerminal(page);
  await typeLine(page, SERVE_SITE);
  await expect(shown(page).getByRole('heading')).toHaveCSS('color', 'rgb(1, 2, 3)');
  await expect(shown(page).getByRole('heading')).toHaveCSS('background-image', /^url\("data:image\/svg\+xml/);
  await expect(shown(page).getByAltText('dot')).toHaveJSProperty('naturalWidth', 1);
  await browser(page)
    .getByText(say('browser.missing', { count: 1 }))
    .click();
  await expect(browser(page)).toContainText(`/gone.png ${say('browser.status', { status: 404 })}`);
  await shown(page).getByRole('textbox').fill('a b');
  await page.keyboard.press('Enter');
  await expect(browser(page)).toContainText('/echo?append=a+b');
  await button(page, say('browser.back')).last().click();
  await shown(page).getByRole('button', { name: 'Post' }).click();
  await expect(browser(page)).toContainText('Type: application/x-www-form-urlencoded');
});

test('an Ingress and a load balancer are offered, and lead to the pod', { tag: '@long' }, async ({ page }) => {
  await startWeb(
    page,
    [
      'kubectl expose pod web --port=80 --type=LoadBalancer',
      'kubectl apply -f examples/install/ingress-nginx.yaml',
      "kubectl wait -A --for=condition=Ready pod -l 'app.kubernetes.io/component=controller' --timeout=2m",
      "kubectl create ingress web --class=nginx --rule='shop.example.com/*=web:80'",
      'sleep 90',
      'echo "all"set',
    ].join(' && '),
    '&profile=cloud',
  );
  await expect(terminalOutput(page)).toContainText('allset');
  await toolTab(page, 'browser').click();
  for (const way of [/LoadBalancer web/, /shop\.example\.com.*Ingress web/]) {
    await button(browser(page), way).click();
    await expect(shown(page).getByRole('heading')).toHaveText('Welcome to nginx!');
    await expect(browser(page)).toContainText(like('browser.answeredBy', { pod: 'web' }));
    await button(page, say('browser.back')).last().click();
  }
});

test('`minikube service` opens a node port', { tag: '@long' }, async ({ page }) => {
  await asReturning(page);
  await page.goto('index.html?seed=1');
  await openTerminal(page);
  await typeLine(
    page,
    `minikube start && ${RUN_WEB} && kubectl expose pod web --port=80 --type=NodePort && sleep 2 && minikube service web`,
  );
  await expect(shown(page).getByRole('heading')).toHaveText('Welcome to nginx!', { timeout: 90_000 });
  await expect(browser(page)).toContainText(like('browser.answeredBy', { pod: 'web', node: 'minikube' }));
});
