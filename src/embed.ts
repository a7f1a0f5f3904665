import './scene/kit/tokens.css';
import './ui/kit/styles/base.css';
import { openFrame } from './ui/pages/embed/frame/frame.ts';
import { allowOnlyOwnServer } from './ui/pages/embed/frame/policy.ts';
import { embedOptions } from './ui/pages/embed/options.ts';

if (import.meta.env.PROD) allowOnlyOwnServer();
document.getElementById('not-started')?.remove();
void openFrame(embedOptions(location.search, location.hash));
