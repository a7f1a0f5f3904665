fetch('http://prices:80/today');
