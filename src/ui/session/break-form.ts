/** What stands in the dialog. */
export interface BreakForm {
  readonly kind: string;
  /** A machine, an address, `namespace/pod`, or an image. */
  readonly target: string;
  readonly a: readonly string[];
  readonly b: readonly string[];
  /** Options as they are written, by name; what is absent has its default. */
  readonly options: Readonly<Record<string, string | boolean | readonly string[]>>;
  readonly inMs: number;
  /** 0: until it is healed. */
  readonly forMs: number;
}

export const NOTHING: BreakForm = { kind: '', target: '', a: [], b: [], options: {}, inMs: 0, forMs: 0 };
