/** The parts of Eleventy that manual.ts uses. */
declare module '@11ty/eleventy' {
  import type MarkdownIt from 'markdown-it';

  export interface Configuration {
    readonly ignores: Set<string>;
    addTemplate(path: string, content: string, data: object): void;
    setTemplateFormats(formats: readonly string[]): void;
    amendLibrary(engine: 'md', amend: (md: MarkdownIt) => void): void;
    addTransform(name: string, change: (this: { page: { outputPath: string } }, content: string) => string): void;
  }

  export default class Eleventy {
    constructor(input: string, output: string, options: object);
    write(): Promise<unknown>;
  }
}
