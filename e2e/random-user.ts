import { expect, type Page, type Request } from '@playwright/test';
import { pattern, say } from './words.ts';

/** Something that can be used just now, found by its role alone: new views are covered without a change here. */
interface Control {
  readonly name: string;
  readonly kind: 'press' | 'drag' | 'text' | 'number' | 'select';
  /** The landmark around it, so that a large diagram does not crowd out a small bar. */
  readonly region: string;
  readonly box: { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
}

const SHAPES = [
  '',
  'workers=0',
  'workers=1',
  'workers=8',
  'profile=ha',
  'profile=ha&etcd=5',
  'profile=cloud',
  'proxy=nftables',
];
const SIZES = [
  [320, 480],
  [390, 844],
  [820, 1100],
  [1100, 420],
  [1280, 800],
  [1920, 1080],
] as const;
const KEYS = [
  ...'abcdefghijklmnopqrstuvwxyz0123?.,[]+- ',
  'ArrowLeft',
  'ArrowRight',
  'Home',
  'End',
  'Enter',
  'Tab',
  'Delete',
];
const COMMANDS = [
  'kubectl create deployment shop --image=nginx --replicas=4 --port=80; kubectl expose deployment shop --type=NodePort',
  'kubectl create job once --image=busybox -- sleep 2',
  'kubectl delete pods --all --wait=false',
  'kubectl delete deployments,services --all',
  'kubectl delete node kind-worker',
  'kubectl -n kube-system delete daemonsets --all',
];

/** Uses the page as somebody who tries everything would. The seed decides each choice; the page's timing can still differ. */
export class RandomUser {
  /** What was done, for the report of a failure. */
  readonly steps: string[] = [];
  private readonly page: Page;
  private readonly loading = new Set<Request>();
  private state: number;

  constructor(page: Page, seed: number) {
    this.page = page;
    page.on(
      'request',
      (request) => request.url().includes('/assets/') && !request.url().includes('worker') && this.loading.add(request),
    );
    page.on('requestfinished', (request) => this.loading.delete(request));
    page.on('requestfailed', (request) => this.loading.delete(request));
    page.on('load', () => this.loading.clear());
    this.state = ((Math.imul(seed, 0x9e3779b1) >>> 1) % 2147483646) + 1;
  }

  async arrive(): Promise<void> {
    const address = `index.html?seed=${1 + this.below(1000)}&speed=${this.oneOf(['story', 1, 5])}&${this.oneOf(SHAPES)}`;
    this.steps.push(`open ${address}`);
    await this.page.emulateMedia({ reducedMotion: this.oneOf(['reduce', 'no-preference'] as const) });
    await this.page.goto(address);
    await this.page
      .getByRole('button', { name: pattern`^${say('scene.apiServer.title')}` })
      .first()
      .waitFor();
    // Most have something to look at from the start: the web app, and the end of its story.
    if (this.below(4) > 0) for (const key of ['d', 'End']) await this.press(key);
  }

  async act(): Promise<void> {
    // A dialog whose script is still on its way would appear in the middle of a later step.
    await expect.poll(() => this.loading.size, { intervals: [20] }).toBe(0);
    try {
      const { controls, isInDialog } = await this.page.evaluate(findControls);
      await (isInDialog ? this.inDialog(controls) : this.onPage(controls));
    } catch (error) {
      // Another language and Learn are other documents.
      if (!/context was destroyed|navigat/i.test(String(error))) throw error;
    }
  }

  private async onPage(controls: readonly Control[]): Promise<void> {
    const roll = this.below(100);
    const { region } = this.oneOf([...new Map(controls.map((one) => [one.region, one])).values()]) ?? {};
    const control = this.oneOf(controls.filter((one) => one.region === region));
    const slider = this.oneOf(controls.filter(({ kind }) => kind === 'drag'));
    if (roll < 5) return this.resize();
    // The dialog for a new cluster.
    if (roll < 9) return this.press('n');
    if (roll < 13) return this.press('Escape');
    if (roll < 28 || control === undefined) return this.press(this.oneOf(KEYS));
    if (roll < 35 && slider !== undefined) return this.use(slider);
    return this.use(control, roll < 41 ? 'right' : 'left');
  }

  /** Mostly changes a few things and then presses the last button, which is the one that does it. */
  private async inDialog(controls: readonly Control[]): Promise<void> {
    const roll = this.below(100);
    const control = roll < 25 ? controls.at(-1) : this.oneOf(controls);
    return roll > 90 || control === undefined ? this.press('Escape') : this.use(control);
  }

  private async use({ name, kind, box }: Control, button: 'left' | 'right' = 'left'): Promise<void> {
    const { mouse, keyboard } = this.page;
    const x = box.x + box.width / 2;
    const y = box.y + box.height / 2;
    const choice = this.below(1000);
    this.steps.push(`${kind} “${name}” (${button}, ${choice})`);
    if (kind === 'select') return this.page.evaluate(chooseOption, { x, y, choice });
    if (kind === 'drag') {
      await mouse.move(x, y);
      await mouse.down();
      await mouse.move(box.x + (box.width * choice) / 1000, y - (choice % 40));
      return mouse.up();
    }
    await mouse.click(x, y, { button });
    if (kind === 'press') return;
    await keyboard.press('ControlOrMeta+a');
    await keyboard.insertText(kind === 'number' ? `${choice % 7}` : (COMMANDS[choice % COMMANDS.length] ?? ''));
    await keyboard.press(kind === 'number' ? 'Tab' : 'Enter');
  }

  private async press(key: string): Promise<void> {
    this.steps.push(`key “${key}”`);
    // In a text field a key would only be a letter.
    if (key.length === 1) await this.page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
    await this.page.keyboard.press(key);
  }

  private async resize(): Promise<void> {
    const [width, height] = this.oneOf(SIZES);
    this.steps.push(`resize to ${width} × ${height}`);
    // A window that Present mode has made full screen cannot be resized. The browser grants full screen some time
    // after the request, and no property tells that one is pending, so it may begin between these two steps.
    await expect(async () => {
      await this.page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
      await this.page.setViewportSize({ width, height });
    }).toPass({ timeout: 30_000 });
  }

  /** Park and Miller's generator. */
  private below(limit: number): number {
    this.state = (this.state * 48271) % 2147483647;
    return this.state % Math.max(1, limit);
  }

  private oneOf<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)] as Item;
  }
}

/** Runs in the page, once the last step has been painted. Links are left alone: they may lead to other sites. */
async function findControls(): Promise<{ controls: Control[]; isInDialog: boolean }> {
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  const roles =
    'button tab menuitem menuitemradio menuitemcheckbox option radio checkbox switch treeitem slider separator';
  const selector = `button, input, select, summary, ${roles.split(' ').map((role) => `[role=${role}]`)}`;
  const landmarks =
    'header, nav, aside, main, section, [role=menu], [role=tabpanel], [role=toolbar], [role=application]';
  const around = document.querySelector('dialog:modal, [role=menu]');
  const regions = [...document.querySelectorAll(landmarks)];
  const kindOf = (element: Element): Control['kind'] => {
    if (element.matches('select')) return 'select';
    if (element.matches('[type=range], [role=slider], [role=separator][tabindex]')) return 'drag';
    if (element.matches('[type=number], [inputmode=numeric]')) return 'number';
    return element.matches('input:not([type=radio], [type=checkbox], [type=file])') ? 'text' : 'press';
  };
  const controls = [...(around ?? document).querySelectorAll(selector)].flatMap((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    const hit = document.elementFromPoint(x + width / 2, y + height / 2);
    if (element.matches(':disabled') || !element.contains(hit) || hit?.closest('a')) return [];
    const name = (element.getAttribute('aria-label') ?? (element.closest('label') ?? element).textContent ?? '').slice(
      0,
      60,
    );
    const region = `${regions.indexOf(element.closest(landmarks) as Element)}`;
    return { name, kind: kindOf(element), region, box: { x, y, width, height } };
  });
  return { controls, isInDialog: around !== null };
}

/** Runs in the page: the list that a browser opens for a `select` is no part of it. */
function chooseOption({ x, y, choice }: { x: number; y: number; choice: number }): void {
  const select = document.elementFromPoint(x, y)?.closest('select');
  if (!select) return;
  select.selectedIndex = choice % select.options.length;
  select.dispatchEvent(new Event('change', { bubbles: true }));
}
