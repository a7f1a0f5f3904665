import { type EditorView, WidgetType } from '@codemirror/view';

interface ShownRemark {
  readonly message: string;
  /** Its class. */
  readonly severity: string;
  readonly action?: { readonly label: string; run(view: EditorView): void };
}

/** What was said of a line, on a line of its own below it. */
export class RemarkWidget extends WidgetType {
  constructor(readonly remark: ShownRemark) {
    super();
  }

  override eq({ remark: { message, severity, action } }: RemarkWidget): boolean {
    return message === this.remark.message && severity === this.remark.severity && action === this.remark.action;
  }

  toDOM(view: EditorView): HTMLElement {
    const { message, severity, action } = this.remark;
    const element = document.createElement('div');
    element.className = `remark ${severity}`;
    element.textContent = message;
    if (action === undefined) return element;
    const button = document.createElement('button');
    button.textContent = action.label;
    button.addEventListener('click', () => action.run(view));
    element.append(' ', button);
    return element;
  }
}
