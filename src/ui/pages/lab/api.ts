/**
 * What a lab's script in the site's page, and the panel in its frame, know of each other. They share an origin.
 * After a deploy, an open page's script meets a newer panel, so the panel must not rely on new fields of `LabSite`.
 */
import type { Command } from '../../../labs/commands.ts';
import type { ExcerptOffer, FileOffer } from '../../../labs/offers.ts';
import type { Job } from '../../../labs/saved-lab.ts';

/** What has become of a block's job. `yours`: the panel waits for the reader's answer. `open`: its last command runs on, such as an editor. */
export type JobState = 'waiting' | 'running' | 'yours' | 'open' | 'done' | 'failed';

/** A block that can be saved as a file. */
export interface FileBlock {
  readonly id: string;
  readonly offer: FileOffer;
}

export interface LabSite {
  /** Names the lab in the browser's storage. */
  readonly key: string;
  /** Orrery's folder, and the address of the author's settings. */
  readonly home: string;
  readonly settings: string | undefined;
  /** Differs between any two builds of Orrery. */
  readonly build: string;
  /** The text of a lab that the reader has loaded from a file, to be opened instead of the stored one. */
  readonly copy?: string;
  /** The page's path from the site's root. */
  page(): string;
  /** The text of the page's commands and files. */
  texts(): readonly string[];
  isDark(): boolean;
  ready(panel: LabPanel): void;
  fail(error: unknown): void;
  /** All jobs that are under way or over, by their ids. */
  show(states: Readonly<Record<string, JobState>>): void;
  /** The panel no longer has the lab, so the next press has to open it anew. */
  lose(): void;
  reopen(copy?: string): void;
  /** Whether the server has another build by now. `reopen` then opens that one. */
  isOutdated?(): Promise<boolean>;
  /** How much of a saved lab has been replayed, from 0 to 1. */
  showProgress(share: number): void;
  close(): void;
  /** Gives the keyboard back to the page. */
  leave(): void;
}

export interface LabPanel {
  /** `above` has the page's earlier blocks that are files, the nearest last, and the next one if the job uses it. */
  run(job: Job, above?: readonly FileBlock[]): void;
  /** Whether the reader has to fill something in. */
  asksFor(command: Command): boolean;
  /** Opens the file that the excerpt is from. */
  edit(id: string, excerpt: ExcerptOffer): void;
  /** Asks the reader for a name first. */
  saveAs(id: string, text: string): void;
  browse(address: string): void;
  /** Whether an Ingress has this host. */
  serves(host: string): boolean;
  turnPage(): void;
  followTheme(): void;
  /** Time stands still while the panel is closed. */
  see(isSeen: boolean): void;
  focus(): void;
}

export interface LabFrame extends HTMLIFrameElement {
  site: LabSite;
}
