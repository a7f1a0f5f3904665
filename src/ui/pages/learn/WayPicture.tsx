/** The drawings above the ways into Learn, and on its covers. They are plain SVG, so the home page needs none of the pictures' code. */
import type { ReactNode } from 'react';
import { deepOf, inkOf, pipeOf } from '../../../scene/kit/colours.ts';

const BAG = 'M-6 -10L-9 -5V8Q-9 10 -7 10H7Q9 10 9 8V-5L6 -10ZM-9 -5H9M-4 -1Q0 6 4 -1';

const pod = (x: number, y: number, fill = 'var(--app-aqua)'): ReactNode => (
  <g transform={`translate(${x} ${y})`}>
    <rect x={-19} y={-19} width={38} height={38} rx={11} fill={fill} stroke={inkOf(fill)} />
    <path d={BAG} stroke={deepOf(fill)} />
  </g>
);

const cross = (x: number, y: number): ReactNode => (
  <g transform={`translate(${x} ${y})`} stroke="var(--surface)">
    <circle r={11} fill="var(--bad)" />
    <path d="M-4 -4L4 4M4 -4L-4 4" />
  </g>
);

const pipe = (d: string): ReactNode => <path d={d} stroke={pipeOf('var(--app-aqua)')} strokeWidth={6} />;

const PICTURES = {
  basics: (
    <>
      {pipe('M120 52H146Q158 52 158 40T170 27H200M146 52Q158 52 158 64T170 75H200')}
      <rect x={24} y={24} width={100} height={66} rx={8} fill="var(--surface)" />
      {[0, 1, 2, 3, 4].map((i) => (
        <path
          key={i}
          d={`M${24 + 20 * i} 12h20L${41 + 22 * i} 30c0 12 -22 12 -22 0Z`}
          fill={i % 2 === 0 ? 'var(--app-aqua)' : 'var(--surface)'}
        />
      ))}
      <path d="M58 60H84V70Q84 80 74 80H68Q58 80 58 70ZM84 62C96 60 96 74 84 72M64 49V54M71 49V54M78 49V54" />
      {pod(202, 27)}
      {pod(202, 75)}
    </>
  ),
  chapters: (
    <>
      <path d="M42 26V40M84 26V40M106 78H192V70M148 78V70" stroke="var(--brand)" />
      <rect x={20} y={8} width={42} height={18} rx={6} fill="var(--surface)" />
      <rect x={68} y={8} width={38} height={18} rx={6} fill="var(--brand)" stroke="var(--brand)" />
      <rect x={20} y={40} width={86} height={50} rx={9} fill="var(--surface)" stroke="var(--brand)" />
      <path d="M32 57L36 61L43 53M32 75L36 79L43 71" stroke="var(--good)" />
      <path d="M52 57H92M52 75H82" stroke="var(--line-control)" />
      {pod(148, 50)}
      {pod(192, 50)}
    </>
  ),
  outages: (
    <>
      <path d="M20 90V30L44 24L66 32L92 20L120 26V90Z" fill="var(--good-surface)" stroke="none" />
      <path d="M120 90V26L140 72L158 58L176 82L220 80V90Z" fill="var(--bad-surface)" stroke="none" />
      <path d="M20 30L44 24L66 32L92 20L120 26" stroke="var(--good)" strokeWidth={2.5} />
      <path d="M120 26L140 72L158 58L176 82L220 80" stroke="var(--bad)" strokeWidth={2.5} />
      <path d="M20 90H220" />
      <path d="M190 8L170 36H184L180 56L202 27H187Z" fill="var(--warn-line)" stroke="var(--warn)" />
      {cross(120, 26)}
    </>
  ),
  challenges: (
    <>
      {pod(42, 46)}
      {pod(198, 46)}
      <path d="M148 72L168 92" strokeWidth={6} />
      <circle cx={120} cy={46} r={38} fill="var(--surface)" strokeWidth={2.5} />
      {pod(120, 47, 'var(--app-system)')}
      {cross(136, 31)}
    </>
  ),
};

export type WayName = keyof typeof PICTURES;

export const WayPicture = ({ name }: { readonly name: WayName }): ReactNode => (
  <svg className="way-picture" viewBox="0 0 240 100" aria-hidden="true">
    {PICTURES[name]}
  </svg>
);
