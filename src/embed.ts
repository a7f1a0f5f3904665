import './ui/kit/styles/tokens.css';
import './ui/kit/styles/base.css';
import { openFrame } from './ui/pages/embed/frame/frame.ts';
import { embedOptions } from './ui/pages/embed/options.ts';

void openFrame(embedOptions(location.search, location.hash));
