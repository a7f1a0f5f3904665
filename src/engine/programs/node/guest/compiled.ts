/** What the engine makes of an app's file before the interpreter runs it. Every line stays where it was. */
export interface Compiled {
  /** The body of a function. */
  readonly code: string;
  /** In the order in which they are loaded. */
  readonly imports: readonly ModuleImport[];
  /** Each exported name with the variable that holds it. */
  readonly exports: readonly (readonly [exported: string, local: string])[];
  /** It has an `await` outside any function. */
  readonly isAsync: boolean;
  readonly error?: SyntaxProblem;
}

export interface ModuleImport {
  readonly from: string;
  readonly line: number;
  /** The imported name is `*` for the whole module. */
  readonly names: readonly (readonly [imported: string, local: string])[];
  /** It is an `export * from`. */
  readonly exportsAll: boolean;
}

export interface SyntaxProblem {
  readonly message: string;
  /** Both count from 1. */
  readonly line: number;
  readonly column: number;
  /** The file uses what only an ES module may. */
  readonly needsModule: boolean;
}
