import './ui/styles/tokens.css';
import './ui/styles/base.css';
import { openFrame } from './ui/embed/frame/frame.ts';
import { embedOptions } from './ui/embed/options.ts';

void openFrame(embedOptions(location.search, location.hash));
